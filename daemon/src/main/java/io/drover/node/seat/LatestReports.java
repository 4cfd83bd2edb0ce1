package io.drover.node.seat;

import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.RenewalSeen;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The latest report of each node during this leadership. Runs on the node's loop. */
final class LatestReports {

    /** Reports come once a second. */
    private static final Duration SILENT_AFTER = Duration.ofMillis(1_300);

    private final Map<NodeId, NodeView.Heard> heard = new HashMap<>();

    /** Stores a report and returns whether it needs a round before the next tick. */
    boolean add(NodeReport report, Instant now) {
        NodeView.Heard before = heard.get(report.node());
        if (before != null
                && before.report().incarnation() == report.incarnation()
                && before.report().sequence() > report.sequence()) {
            // It was overtaken on its way, and would hide a guest that has started since.
            return false;
        }
        heard.put(report.node(), before == null ? new NodeView.Heard(report, now) : before.followedBy(report, now));
        return before == null || !saysTheSame(before.report(), report) || missesSomebody(report);
    }

    Map<NodeId, NodeView.Heard> byNode() {
        return heard;
    }

    void clear() {
        heard.clear();
    }

    boolean isSilent(NodeRecord node, Instant now) {
        boolean mayExecute = node.fencing() == FencingState.CLEAR || node.fencing() == FencingState.FENCING;
        if (!mayExecute || node.incarnation() == 0) {
            return false;
        }
        NodeView.Heard last = heard.get(node.id());
        return last == null || last.at().plus(SILENT_AFTER).isBefore(now);
    }

    private static boolean missesSomebody(NodeReport report) {
        return report.lease()
                .terms()
                .filter(terms -> RenewalSeen.isAnyMissed(report.lease().renewals(), terms))
                .isPresent();
    }

    /** An unchanged report can wait for the next tick. */
    private static boolean saysTheSame(NodeReport one, NodeReport other) {
        return one.incarnation() == other.incarnation()
                && one.guests().equals(other.guests())
                && one.resources().memoryAvailable() == other.resources().memoryAvailable()
                && one.lease().state() == other.lease().state()
                && one.lease().votersVersion() == other.lease().votersVersion()
                && one.health().isLeaving() == other.health().isLeaving()
                && one.strays().equals(other.strays())
                && one.observer().equals(other.observer())
                && one.health().level() == other.health().level();
    }

    /** Returns what a node has last said that it offers. */
    HostAbilities abilities(NodeId node) {
        NodeView.Heard last = byNode().get(node);
        return last == null ? HostAbilities.UNKNOWN : last.report().abilities().host();
    }
}
