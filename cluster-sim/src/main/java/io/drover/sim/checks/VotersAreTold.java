package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.VoterSet;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A voter set takes effect only once every majority of the previous set includes a voter with the new set on disk. A
 * voter with an empty disk grants nothing.
 */
final class VotersAreTold extends Invariant {
    /** The nodes that were fenced when the set was stored. An added voter must know them. */
    private final TreeMap<NodeId, Long> goneBefore = new TreeMap<>();

    VotersAreTold(SimCluster cluster, Judgements judgements) {
        super("voters are told", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof VoterSet after && !after.known()) {
                goneBefore.clear();
                cluster.world().ensemble().truth(RecordKind.NODES).stream()
                        .filter(node -> node.fencing() == FencingState.FENCED)
                        .forEach(node -> goneBefore.put(node.id(), node.incarnation()));
            }
            if (change.before() instanceof VoterSet before
                    && change.after() instanceof VoterSet after
                    && after.known()
                    && !before.known()) {
                check(after);
            }
        }
    }

    private void check(VoterSet set) {
        judges();
        List<NodeId> untold = set.previous().stream()
                .filter(voter -> onDisk(voter) > 0 && onDisk(voter) < set.version())
                .toList();
        boolean isAddedTold = set.members().stream()
                .filter(member -> !set.previous().contains(member))
                // A voter that has lost its state grants nothing, and is detected.
                .filter(member -> !cluster.machine(member).disk().hasForgottenVoters())
                .allMatch(member ->
                        cluster.isAnnounced(member, set.version()) ? knowsWhoIsGone(member) : isNotNeeded(set));
        if (untold.size() >= set.previous().size() / 2 + 1) {
            broken(set + " counts from now on, and on the disks of " + untold + " is an older one");
        } else if (!isAddedTold) {
            broken(set + " counts from now on, and who was added does not know it, or not that " + goneBefore
                    + " are promised nothing more");
        }
    }

    private boolean knowsWhoIsGone(NodeId voter) {
        return stillGone().allMatch(gone -> isRevoked(voter, gone));
    }

    /** Returns whether no fenced node can win a majority, even though an added voter has not been notified. */
    private boolean isNotNeeded(VoterSet set) {
        return stillGone()
                .allMatch(gone -> set.members().stream()
                                .filter(member -> !isRevoked(member, gone) && !hasLostItsDisk(member, set))
                                .count()
                        < set.majority());
    }

    /** Such a voter grants nothing until it is added again, when it learns which nodes are fenced. */
    private boolean hasLostItsDisk(NodeId voter, VoterSet set) {
        return set.previous().contains(voter) && onDisk(voter) == 0;
    }

    private Stream<Map.Entry<NodeId, Long>> stillGone() {
        return goneBefore.entrySet().stream().filter(gone -> isStillGone(gone.getKey(), gone.getValue()));
    }

    private boolean isRevoked(NodeId voter, Map.Entry<NodeId, Long> gone) {
        return cluster.machine(voter).disk().voter().isRevoked(gone.getKey(), gone.getValue());
    }

    /** A node that has since rejoined no longer asks under its old incarnation. */
    private boolean isStillGone(NodeId node, long incarnation) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(node))
                .filter(record -> record.fencing() == FencingState.FENCED && record.incarnation() == incarnation)
                .isPresent();
    }

    private long onDisk(NodeId voter) {
        return cluster.machine(voter).disk().voter().voters().version();
    }
}
