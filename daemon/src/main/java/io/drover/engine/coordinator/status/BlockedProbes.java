package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ObserverReport;
import io.drover.model.report.ProbeTrial;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the running hosts that would look dead without their agents, because no voter's probe gets through. Pure. */
public final class BlockedProbes {
    private BlockedProbes() {}

    /**
     * Returns the host that the sender of a report may probe, if the sender votes. The hosts take turns by the report's
     * number, so that the response stays small and the coordinator remembers nothing.
     */
    public static Optional<ProbeTrial> trialFor(NodeReport report, Map<NodeId, NodeView.Heard> heard, Instant now) {
        if (heard.isEmpty() || !report.lease().voters().members().contains(report.node())) {
            return Optional.empty();
        }
        List<NodeId> nodes = new ArrayList<>(heard.keySet());
        Collections.sort(nodes);
        return Optional.of(nodes.get(Math.floorMod(report.sequence(), nodes.size())))
                .filter(node -> !node.equals(report.node()))
                .map(heard::get)
                .filter(last -> now.isBefore(last.at().plus(NodeStates.SILENCE)))
                .flatMap(last -> last.report()
                        .observer()
                        .map(ObserverReport::endpoints)
                        .filter(endpoints -> !endpoints.isEmpty())
                        .map(endpoints -> new ProbeTrial(last.report().node(), endpoints)));
    }

    /**
     * Returns the addresses of a host in contact, if all other voters in contact have probed them in vain; otherwise
     * none. A voter that has not tried, such as one of release 0.6.0, might get an answer.
     */
    public static List<String> addressesOf(NodeView node, ClusterView view) {
        List<NodeView> voters = view.voters().members().stream()
                .filter(voter -> !voter.equals(node.id()))
                .flatMap(voter -> view.node(voter).stream())
                .filter(voter -> NodeStates.isInContact(voter, view))
                .toList();
        boolean isBlocked = !voters.isEmpty()
                && voters.stream().allMatch(voter -> getsNoAnswer(voter, node.id()))
                && NodeStates.isInContact(node, view)
                && !QuorumView.isUnneeded(view);
        return isBlocked
                ? node.host().endpoints().stream().map(HostEndpoint::address).toList()
                : List.of();
    }

    private static boolean getsNoAnswer(NodeView voter, NodeId host) {
        return voter.report()
                .flatMap(NodeReport::observer)
                .filter(observer -> observer.unanswered().contains(host))
                .isPresent();
    }
}
