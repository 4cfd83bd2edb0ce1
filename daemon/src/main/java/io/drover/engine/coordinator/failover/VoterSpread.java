package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.Racks;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Spreads the votes over sites and racks. It changes only which nodes are meant to vote, one pair at a time and only
 * while all voters are well; {@link Voters} then changes the set as after an operator's request. What an operator has
 * chosen stays. Each exchange lowers the {@linkplain Racks#crowding crowding}, so they come to an end.
 */
public final class VoterSpread {

    private VoterSpread() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        Racks racks = view.settings().placement().racks();
        VoterSet voters = view.voters();
        long least = racks.crowding(voters.members());
        if (least == 0 || !round.isEnabled() || !isSettled(view)) {
            return;
        }
        List<NodeRecord> free = view.nodes().values().stream()
                .filter(node -> isWell(node, view))
                .map(node -> round.node(node.id()).orElseThrow())
                .filter(node -> !node.isVoteChosen() && !node.witness())
                .toList();
        Optional<Exchange> best = Optional.empty();
        for (NodeRecord leaving : free.stream().filter(NodeRecord::voter).toList()) {
            for (NodeRecord coming : free.stream().filter(node -> !node.voter()).toList()) {
                Set<NodeId> next = new HashSet<>(voters.members());
                next.remove(leaving.id());
                next.add(coming.id());
                long crowding = racks.crowding(next);
                if (crowding < least) {
                    least = crowding;
                    best = Optional.of(new Exchange(leaving, coming));
                }
            }
        }
        best.ifPresent(exchange -> round.putTogether(
                exchange.coming.withVoter(true),
                exchange.leaving.withVoter(false),
                Reason.of(
                        Severity.INFO,
                        EventKind.QUORUM,
                        exchange.coming.id(),
                        "will vote in place of " + exchange.leaving.id() + ", so that fewer votes fail together")));
    }

    private record Exchange(NodeRecord leaving, NodeRecord coming) {}

    /** Whether exactly the nodes that are meant to vote do so, and all of them are well. */
    private static boolean isSettled(ClusterView view) {
        Set<NodeId> members = view.voters().members();
        return view.voters().known()
                && view.nodes().keySet().containsAll(members)
                && view.nodes().values().stream()
                        .allMatch(node -> members.contains(node.id())
                                ? node.record().voter() && isWell(node, view)
                                : !node.record().voter() || members.size() == VoterSet.MOST);
    }

    private static boolean isWell(NodeView node, ClusterView view) {
        return NodeStates.of(node, view) == NodeState.UP
                && node.record().expectedBack().isEmpty();
    }
}
