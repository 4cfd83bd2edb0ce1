package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.model.node.FencingState;
import io.drover.model.node.PowerState;
import io.drover.model.node.VoterSet;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the voters when those that are proved gone leave no majority, as when the only voter has died. The coordinator
 * still has ZooKeeper's majority, so its records are current. It starts a new era of voters with one member.
 *
 * <p>Nothing here assumes that the old voters stay off. They may boot and grant leases again at any time. That is safe
 * because the new voters prove no node gone until every host relies on them alone ({@link Voters}), and because a node
 * that joins later reads the voters before it asks for a lease.
 *
 * <p>Modelled by the setting {@code era} of {@code io.drover.sim.model.ModelSettings}.
 */
final class LostMajority {
    private LostMajority() {}

    /** Returns the silent members whose power state matters because too few voters answer to prove anything. */
    static List<NodeView> silentMembers(ClusterView view) {
        return applies(view)
                ? members(view)
                        .filter(node -> !NodeStates.isHeard(node, view.now()))
                        .toList()
                : List.of();
    }

    /**
     * Returns the silent members if their fencing devices report all of them off. A host that is on may be running its VMs
     * with the missing voters, so silence alone fences nobody here.
     */
    static List<Suspicion> suspects(ClusterView view) {
        List<NodeView> silent = silentMembers(view);
        return silent.stream().allMatch(node -> isOff(node, view))
                ? silent.stream()
                        .map(node -> new Suspicion(
                                node.id(),
                                "too few voters answer, and its fencing device says that it has no power",
                                true))
                        .toList()
                : List.of();
    }

    /** No voter can contradict a device that is wired to the wrong host, but a report or a ZooKeeper session can. */
    private static boolean isOff(NodeView node, ClusterView view) {
        Instant overdue =
                SignsOfLife.lastOrKnown(node, view).plus(view.settings().lease().duration());
        return node.live().isEmpty() && PowerReadings.saysAfter(PowerState.OFF, overdue, node, view);
    }

    /** Returns the first voter set of a new era if one is due. The caller checks that it preserves revocations. */
    static Optional<Voters.Change> replacement(ClusterView view) {
        if (!applies(view)) {
            return Optional.empty();
        }
        VoterSet voters = view.voters();
        long remaining = voters.members().stream()
                .filter(voter -> !VoterChoice.isDead(voter, view))
                .count();
        if (remaining >= voters.majority() || !members(view).allMatch(node -> isReady(node, view))) {
            return Optional.empty();
        }
        return members(view)
                .filter(node -> !node.record().witness() && !VoterChoice.isLeaving(node.id(), view))
                // A host that is being fenced may be about to lose power.
                .min(Comparator.comparing(node -> node.record().fencing() != FencingState.CLEAR))
                .map(first -> new Voters.Change(
                        voters.forcedTo(first.id()),
                        "are reset to " + first.id() + ", because too many of these are down: "
                                + Voters.names(voters.members())));
    }

    /**
     * A silent member would keep the new set from becoming known. One with a lease would lose it without warning. A member
     * that is being fenced is no obstacle: it cannot rejoin until there is a voter to revoke its lease.
     */
    private static boolean isReady(NodeView node, ClusterView view) {
        return NodeStates.isHeard(node, view.now()) && NodeStates.isWithoutLease(node);
    }

    private static boolean applies(ClusterView view) {
        return !view.voters().members().isEmpty()
                && SignsOfLife.heardVoters(view).size() < view.voters().majority()
                && view.settings().failover().isEnabled(view.now())
                && view.clusterStop().isEmpty()
                && !view.hasUnreadableNode()
                && view.nodes().values().stream()
                        .map(NodeView::record)
                        .allMatch(node -> node.readsVotersOnJoin() || node.witness() || node.incarnation() == 0);
    }

    private static Stream<NodeView> members(ClusterView view) {
        return view.nodes().values().stream().filter(node -> NodeStates.isMember(node.record()));
    }
}
