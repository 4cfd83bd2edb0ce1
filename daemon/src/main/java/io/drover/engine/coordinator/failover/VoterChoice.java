package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.vm.Phase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Chooses the voters: the nodes configured to vote, up to {@link VoterSet#MOST}. A member proved gone is replaced by a live
 * node, even one not configured to vote. If there is none, the member stays unless dropping it helps. A member whose
 * agent is expected back stays. A member that lost its disk is removed and returns as a new voter. No change is made if
 * the resulting set would lack a majority that is alive with its state intact.
 */
public final class VoterChoice {
    /** A host that is away for less is probably rebooting, and may need the witness if the other dies meanwhile. */
    private static final Duration LONG_AWAY = Duration.ofMinutes(10);

    private VoterChoice() {}

    /**
     * Returns the next single-member change, or empty if none is needed. A member that has not yet learned that it
     * votes is notified or removed first, because after another change it would appear to have lost its disk.
     */
    public static Optional<Voters.Change> next(ClusterView view) {
        if (isAllOff(view)) {
            return Optional.empty();
        }
        Optional<Voters.Change> best = best(view);
        Optional<NodeId> untold = best.flatMap(change ->
                member(view, node -> change.next().members().contains(node) && Voters.isAddedUntold(node, view)));
        if (untold.isEmpty()) {
            return best;
        }
        return isAlive(untold.get(), view)
                ? Optional.empty()
                : without(view, untold.get(), "has not learned that it votes, and does not answer");
    }

    /** The hosts of a stopped cluster keep their votes, so that any majority of them can start it again. */
    private static boolean isAllOff(ClusterView view) {
        return view.clusterStop().isPresent()
                && view.vms().values().stream()
                        .noneMatch(vm ->
                                vm.spec().isProtected() && !(vm.phase() instanceof Phase.Stopped) && !vm.isParked());
    }

    private static Optional<Voters.Change> best(ClusterView view) {
        VoterSet voters = view.voters();
        Optional<NodeId> lost = member(view, node -> Voters.isLost(node, view) && isAlive(node, view));
        if (lost.isPresent()) {
            return without(view, lost.get(), "has lost its saved voter state");
        }
        Optional<NodeId> unknown = member(view, node -> !view.nodes().containsKey(node) && !view.isUnreadable(node));
        if (unknown.isPresent()) {
            return without(view, unknown.get(), "is not a node of the cluster any more");
        }
        if (member(view, view::isUnreadable).isPresent()) {
            // There is no way to tell whether that member should vote.
            return Optional.empty();
        }
        Optional<Voters.Change> handedOver = withoutLeaving(view);
        if (handedOver.isPresent()) {
            return handedOver;
        }
        Optional<NodeId> last = lastHost(view);
        if (last.isPresent() && (voters.members().size() == 1 || areOthersLongAway(last.get(), view))) {
            return member(view, node -> isDead(node, view))
                    .or(() -> member(view, node -> !node.equals(last.get())))
                    .flatMap(node -> without(view, node, "is not needed while " + last.get() + " is the only host"));
        }
        int size = voters.members().size();
        int wanted = wanted(view);
        if (size > wanted) {
            return surplus(view);
        }
        if (size == wanted
                && member(view, node -> isDead(node, view) || !preferences(node, view))
                        .isEmpty()) {
            // The common case. Ranking the other nodes would take half of a round's time.
            return Optional.empty();
        }
        Optional<NodeId> candidate = candidate(view);
        if (candidate.isEmpty()) {
            return fewer(view);
        } else if (size < wanted && !wouldDependOnNewVoter(view)) {
            return with(view, candidate.get());
        }
        return replacement(view, candidate.get());
    }

    /**
     * Removes a voter that is about to leave if the rest would lack a majority, so that the last node can continue
     * alone. Silent members are removed first, because a change needs a majority too.
     */
    private static Optional<Voters.Change> withoutLeaving(ClusterView view) {
        VoterSet voters = view.voters();
        // The agent that announced its stop first may have counted on the others, and be all but gone.
        Optional<NodeId> leaving = voters.members().stream()
                .filter(node -> isLeaving(node, view) && isAlive(node, view))
                .min(Comparator.comparing(node ->
                        view.node(node).orElseThrow().record().expectedBack().orElse(Instant.MAX)));
        if (leaving.isEmpty()) {
            return Optional.empty();
        }
        long staying = voters.members().stream()
                .filter(node -> isAlive(node, view) && !isLeaving(node, view))
                .count();
        if (staying == 0 || staying >= voters.majority()) {
            return Optional.empty();
        }
        return member(view, node -> !isAlive(node, view))
                .map(node -> without(view, node, "does not answer"))
                .orElseGet(() -> without(view, leaving.get(), "is about to leave"));
    }

    /**
     * Returns the one voting host that is left of several, beside a witness. No other host could take its VMs, so
     * the witness's vote could only stop them.
     */
    private static Optional<NodeId> lastHost(ClusterView view) {
        if (view.nodes().values().stream().noneMatch(node -> node.record().witness())) {
            return Optional.empty();
        }
        List<NodeId> hosts = hosts(view);
        List<NodeId> left = hosts.stream().filter(node -> !isDead(node, view)).toList();
        return hosts.size() > 1 && left.size() == 1
                ? Optional.of(left.get(0))
                        .filter(host ->
                                isAlive(host, view) && view.voters().members().contains(host))
                : Optional.empty();
    }

    private static List<NodeId> hosts(ClusterView view) {
        return view.nodes().values().stream()
                .filter(node -> !node.record().witness() && node.record().incarnation() > 0)
                .map(NodeView::id)
                .toList();
    }

    private static boolean areOthersLongAway(NodeId last, ClusterView view) {
        return hosts(view).stream()
                .filter(node -> !node.equals(last))
                .map(node -> view.node(node).orElseThrow())
                .allMatch(host -> !new UpdatedHost(view, host).isRebootPending()
                        && NodeStates.sessionless(host, view).compareTo(LONG_AWAY) >= 0);
    }

    static boolean isLeaving(NodeId node, ClusterView view) {
        NodeView known = view.nodes().get(node);
        return known != null
                && (known.report().filter(report -> report.health().isLeaving()).isPresent()
                        || known.record().isExpectedBack(view.now()));
    }

    /** Returns the target number of voters. */
    public static int wanted(ClusterView view) {
        int wishing = 0;
        for (NodeView node : view.nodes().values()) {
            if (node.record().voter() && node.record().incarnation() > 0) {
                wishing++;
            }
        }
        return Math.min(VoterSet.MOST, wishing);
    }

    /**
     * Returns whether dead members would make every lease depend on an added voter. That one grants a slow host its longer
     * lease only after a write to its disk, so they are removed first.
     */
    private static boolean wouldDependOnNewVoter(ClusterView view) {
        int size = view.voters().members().size();
        long dead = view.voters().members().stream()
                .filter(node -> isDead(node, view))
                .count();
        return dead > 0 && size - dead <= (size + 1) / 2;
    }

    /** Replaces a dead member with a live node, or a stand-in with a configured voter. */
    private static Optional<Voters.Change> replacement(ClusterView view, NodeId candidate) {
        Optional<NodeId> dead = member(view, node -> isDead(node, view));
        if (dead.isPresent()) {
            return without(view, dead.get(), "is down; " + candidate + " votes in its place");
        }
        boolean isStandIn = preferences(candidate, view)
                && member(view, node -> !preferences(node, view)).isPresent();
        return isStandIn ? with(view, candidate) : Optional.empty();
    }

    /** Drops dead members if that shrinks the majority, as with one dead out of four or two out of five. */
    private static Optional<Voters.Change> fewer(ClusterView view) {
        VoterSet voters = view.voters();
        long dead = voters.members().stream().filter(node -> isDead(node, view)).count();
        boolean isGain = dead > 1 || (dead == 1 && voters.members().size() % 2 == 0);
        return isGain
                ? member(view, node -> isDead(node, view)).flatMap(node -> without(view, node, "is down"))
                : Optional.empty();
    }

    /** Returns the voter that somebody has asked to remove, and that will get no successor. */
    static Optional<NodeId> dismissed(ClusterView view) {
        return member(view, node -> !preferences(node, view))
                .filter(_ -> view.voters().members().size() > wanted(view));
    }

    private static Optional<Voters.Change> surplus(ClusterView view) {
        Optional<NodeId> leaving = member(view, node -> !preferences(node, view) && isDead(node, view))
                .or(() -> member(view, node -> !preferences(node, view)))
                .or(() -> member(view, node -> isDead(node, view)));
        return leaving.flatMap(node -> without(view, node, "is no longer wanted as a voter"));
    }

    /** Returns a live non-voter, preferably one configured to vote, and then one in a rack with few voters. */
    private static Optional<NodeId> candidate(ClusterView view) {
        Optional<NodeId> wishing = outsider(view, node -> preferences(node, view));
        return wishing.or(() -> view.voters().members().isEmpty() ? Optional.empty() : outsider(view, node -> true));
    }

    private static Optional<NodeId> outsider(ClusterView view, Predicate<NodeId> kind) {
        return view.nodes().keySet().stream()
                .filter(node -> !view.voters().members().contains(node))
                .filter(node -> isAlive(node, view) && !isLeaving(node, view) && kind.test(node))
                .min(Comparator.comparingLong(node -> crowdingWith(node, view)));
    }

    private static long crowdingWith(NodeId node, ClusterView view) {
        List<NodeId> members = new ArrayList<>(view.voters().members());
        members.add(node);
        return view.settings().placement().racks().crowding(members);
    }

    private static Optional<NodeId> member(ClusterView view, Predicate<NodeId> kind) {
        for (NodeId node : view.voters().members()) {
            if (kind.test(node)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    private static boolean preferences(NodeId node, ClusterView view) {
        return Optional.ofNullable(view.nodes().get(node))
                .filter(known -> known.record().voter())
                .isPresent();
    }

    static boolean isDead(NodeId node, ClusterView view) {
        NodeView known = view.nodes().get(node);
        return known != null
                && NodeStates.isGone(known.record())
                && !known.record().isExpectedBack(view.now());
    }

    public static boolean isAlive(NodeId node, ClusterView view) {
        NodeView known = view.nodes().get(node);
        if (known == null) {
            return false;
        }
        NodeRecord record = known.record();
        return record.fencing() == FencingState.CLEAR && NodeStates.isHeard(known, view.now());
    }

    private static Optional<Voters.Change> with(ClusterView view, NodeId node) {
        VoterSet next = view.voters().with(node);
        return checked(view, next, node + " becomes a voter: " + Voters.names(next.members()));
    }

    private static Optional<Voters.Change> without(ClusterView view, NodeId node, String why) {
        VoterSet next = view.voters().without(node);
        return checked(view, next, node + " no longer votes, it " + why + ": " + Voters.names(next.members()));
    }

    /**
     * Requires a reliable majority. Voters that may have lost their disk do not count, because a set of them could
     * never change again.
     */
    private static Optional<Voters.Change> checked(ClusterView view, VoterSet next, String why) {
        long sure = next.members().stream()
                .filter(node -> isAlive(node, view))
                .filter(node -> !view.voters().members().contains(node) || Voters.hasOnDisk(node, view))
                .count();
        return sure >= next.majority() ? Optional.of(new Voters.Change(next, why)) : Optional.empty();
    }
}
