package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.text.Summaries;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Temporarily bars repeatedly lost nodes from owning VMs. Quarantine starts when such a node returns. It covers at most
 * a quarter of the nodes at once, so none in a cluster of fewer than four. When it expires or an operator ends it, the
 * departures that caused it are forgotten.
 */
public final class Quarantine {
    private Quarantine() {}

    public static void advance(Round round) {
        ClusterView view = round.view();
        Instant now = view.now();
        for (NodeView node : view.nodes().values()) {
            NodeRecord record = node.record();
            boolean isOver = record.quarantinedUntil()
                    .filter(until -> !now.isBefore(until))
                    .isPresent();
            if (isOver) {
                round.put(
                        record.withQuarantine(List.of(), Optional.empty()),
                        Reason.of(
                                Severity.INFO,
                                EventKind.NODE_QUARANTINE_ENDED,
                                node.id(),
                                "is out of quarantine: the quarantine period has ended"));
            } else if (isDue(node, view) && hasRoom(round)) {
                impose(round, record);
            }
        }
    }

    private static boolean isDue(NodeView node, ClusterView view) {
        NodeRecord record = node.record();
        FailoverPolicy policy = view.settings().failover();
        return record.fencing() == FencingState.CLEAR
                && !record.witness()
                && record.quarantinedUntil().isEmpty()
                && policy.quarantineAfter() > 0
                && recent(record, view) >= policy.quarantineAfter()
                && policy.isEnabled(view.now())
                && NodeStates.isHeard(node, view.now());
    }

    private static long recent(NodeRecord record, ClusterView view) {
        Instant oldest = view.now().minus(view.settings().failover().quarantineWindow());
        return record.departures().stream().filter(at -> at.isAfter(oldest)).count();
    }

    private static boolean hasRoom(Round round) {
        Instant now = round.view().now();
        List<NodeRecord> nodes = round.view().nodes().keySet().stream()
                .flatMap(node -> round.node(node).stream())
                .filter(node -> !node.witness())
                .toList();
        long inside = nodes.stream()
                .filter(node -> NodeStates.isQuarantined(node, now))
                .count();
        return inside + 1 <= nodes.size() / 4;
    }

    private static void impose(Round round, NodeRecord record) {
        ClusterView view = round.view();
        FailoverPolicy policy = view.settings().failover();
        Instant until = view.now().plus(policy.quarantineDuration());
        round.put(
                record.withQuarantine(record.departures(), Optional.of(until)),
                Reason.of(
                        Severity.WARNING,
                        EventKind.NODE_QUARANTINED,
                        record.id(),
                        "is quarantined for " + policy.quarantineDuration().toMinutes() + " minutes: it failed "
                                + Summaries.times(recent(record, view)) + " within "
                                + policy.quarantineWindow().toMinutes()
                                + " minutes (limit: " + policy.quarantineAfter()
                                + ")"));
    }
}
