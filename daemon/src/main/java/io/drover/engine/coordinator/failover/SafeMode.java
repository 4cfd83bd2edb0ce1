package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.QuorumEra;
import io.drover.model.report.NodeReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Detects records older than the nodes remember, meaning that the coordination service lost its data or was restored
 * from an old backup, and a cluster that a forced quorum has left behind, as a share shows. The cluster is then
 * disarmed until an operator arms it.
 */
public final class SafeMode {
    private SafeMode() {}

    /** Disarms the cluster if its records are too old, and returns whether it did. */
    public static boolean advance(Round round) {
        ClusterView view = round.view();
        ClusterSettings settings = view.settings();
        FailoverPolicy policy = settings.failover();
        if (policy.enabled() && missedEras(view) > 0) {
            enter(
                    round,
                    settings,
                    "safe mode: a share shows that quorum was forced on other hosts, which may be running"
                            + " the VMs. Restore the network to them. Only if they are off for good, resume automatic failover");
            return true;
        }
        // Nodes remember their first records for good. Once that loss is accepted, only a higher epoch is news.
        Optional<NodeReport> newer = witness(view)
                .filter(report -> policy.acceptedEpoch() == 0
                        || report.lease().highestEpoch() > Math.max(view.epoch(), policy.acceptedEpoch()));
        if (!policy.enabled() || newer.isEmpty()) {
            return false;
        }
        String why = "safe mode: the records are older than what " + newer.get().node()
                + " remembers, so the cluster database was lost or restored from an old backup, or a forced quorum"
                + " lacks its last changes. VMs that are missing from it keep running. Restore a backup or add them again, then resume automatic failover";
        enter(round, settings, why);
        return true;
    }

    private static void enter(Round round, ClusterSettings next, String why) {
        round.put(
                next.withFailover(next.failover().inSafeMode(why)),
                Reason.of(
                        Severity.ERROR,
                        EventKind.SAFE_MODE,
                        Reason.CLUSTER,
                        "has suspended automatic failover: " + why));
    }

    private static long missedEras(ClusterView view) {
        long latest = view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .mapToLong(report -> report.lease().laterEra())
                .max()
                .orElse(0);
        return Math.max(0, latest - QuorumEra.numberOf(view.voters(), view.settings()));
    }

    /** Returns the eras that an operator accepts by arming the cluster now. Only safe mode has told anybody of them. */
    public static long acceptedEras(ClusterView view) {
        return view.settings().failover().mode() == FailoverPolicy.Mode.SAFE_MODE ? missedEras(view) : 0;
    }

    /**
     * Returns the report that remembers the newest records, among those newer than the stored ones. Epochs restart when
     * records are recreated, and may since have passed the remembered epoch.
     */
    private static Optional<NodeReport> witness(ClusterView view) {
        List<NodeReport> found = new ArrayList<>();
        for (NodeView node : view.nodes().values()) {
            node.heard()
                    .map(NodeView.Heard::report)
                    .filter(report -> report.lease().highestEpoch() > view.epoch()
                            || report.lease().remembersOtherRecords())
                    .ifPresent(found::add);
        }
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(Collections.max(
                        found, Comparator.comparingLong(said -> said.lease().highestEpoch())));
    }

    /** Returns the epoch that an operator accepts by arming the cluster now. */
    public static long accepted(ClusterView view) {
        return Math.max(
                view.settings().failover().acceptedEpoch(),
                witness(view)
                        .map(report -> Math.max(view.epoch(), report.lease().highestEpoch()))
                        .orElse(0L));
    }
}
