package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.ClusterSettings;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The voter set changes by one member at a time, and only once the current set is known and every promise counted under
 * the previous set has expired. A voter may be added sooner, if no node relies on such a promise.
 */
final class OneVoterAtATime extends Invariant {
    private long knownSince = Long.MIN_VALUE;
    /** The current lease length; the next field is the length before the last change. */
    private long length;

    private long lengthBefore;
    private long changedAt = Long.MIN_VALUE;

    /** The newest set that was ever stored. A forced quorum may go on with a database that lacks it. */
    private Optional<VoterSet> newest = Optional.empty();

    OneVoterAtATime(SimCluster cluster, Judgements judgements) {
        super("one voter at a time", cluster, judgements);
        this.length = cluster.terms().duration().toNanos();
        this.lengthBefore = length;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VoterSet before
                    && change.after() instanceof VoterSet after
                    && after.version() != before.version()) {
                if (!isStoredAgain(after)) {
                    check(before, after);
                }
                newest = Optional.of(after);
            } else if (change.after() instanceof VoterSet first
                    && first.known()
                    && first.previous().isEmpty()) {
                checkFirstOfEra(first);
            } else if (change.after() instanceof VoterSet same && same.known()) {
                knownSince = cluster.world().kernel().now();
            } else if (change.after() instanceof ClusterSettings settings
                    && settings.lease().duration().toNanos() != length) {
                lengthBefore = length;
                length = settings.lease().duration().toNanos();
                changedAt = cluster.world().kernel().now();
            }
        }
    }

    /** Returns whether the database only catches up with a change that was checked when it was first stored. */
    private boolean isStoredAgain(VoterSet after) {
        return newest.filter(set -> set.era() == after.era()
                        && set.version() == after.version()
                        && set.members().equals(after.members()))
                .isPresent();
    }

    /** Returns the longest duration that a live promise may have been granted for. */
    private long longestPromise() {
        boolean mayLive =
                changedAt != Long.MIN_VALUE && cluster.world().kernel().now() - changedAt < lengthBefore;
        return mayLive ? Math.max(length, lengthBefore) : length;
    }

    /** A forced set shares no majority with the one before, so it may count only once no lease of that is left. */
    private void checkFirstOfEra(VoterSet first) {
        cluster.agents().stream()
                .filter(agent -> agent.leaseState() == LeaseState.HELD || agent.leaseState() == LeaseState.ENDING)
                .filter(agent -> agent.voters().era() < first.era())
                .forEach(agent -> broken(
                        first + " counts while " + agent.machine().id() + " holds a lease of " + agent.voters()));
    }

    private static boolean reliesOnEarlier(SimAgent agent, VoterSet present) {
        return agent.leaseState() == LeaseState.HELD
                && agent.leaseVotersVersion() > 0
                && agent.leaseVotersVersion() < present.version();
    }

    /** A witness and a node that has left run nothing, so they do not rely on the leases that their agents hold. */
    private boolean runsNothing(NodeId node) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(node))
                .filter(record -> record.witness() || record.fencing() == FencingState.LEFT)
                .isPresent();
    }

    private void check(VoterSet before, VoterSet after) {
        if (after.era() > before.era()) {
            knownSince = Long.MIN_VALUE;
            return;
        }
        judges();
        TreeSet<NodeId> different = new TreeSet<>(before.members());
        different.addAll(after.members());
        TreeSet<NodeId> same = new TreeSet<>(before.members());
        same.retainAll(after.members());
        different.removeAll(same);
        long rested = cluster.world().kernel().now() - knownSince;
        List<NodeId> behind = cluster.agents().stream()
                .filter(agent -> reliesOnEarlier(agent, before))
                .map(agent -> agent.machine().id())
                .filter(node -> !runsNothing(node))
                .toList();
        boolean growsSafely = after.members().size() > before.members().size() && behind.isEmpty();
        if (knownSince != Long.MIN_VALUE && rested < longestPromise() && !growsSafely) {
            broken(before + " becomes " + after + " only " + rested / 1_000_000
                    + " ms after it was known; relying on earlier voters: " + behind);
        }
        if (different.size() > 1 || !before.known() || after.version() != before.version() + 1) {
            broken(before + " becomes " + after);
        }
    }
}
