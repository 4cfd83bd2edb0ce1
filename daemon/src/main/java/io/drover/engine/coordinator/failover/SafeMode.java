package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.ClusterSettings;
import io.drover.model.FailoverPolicy;
import io.drover.model.NodeReport;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.Topic;
import java.util.Comparator;
import java.util.Optional;

/**
 * Records that are older than what nodes remember: the coordination service has lost its data, or was given an old backup. The
 * cluster is disarmed then, and stays so until an operator arms it.
 */
public final class SafeMode {
    private SafeMode() {}

    /** Disarms the cluster if its records are too old; whether it does. */
    public static boolean advance(Round round) {
        ClusterView view = round.view();
        ClusterSettings settings = view.settings();
        FailoverPolicy policy = settings.failover();
        Optional<NodeReport> newer = witness(view)
                .filter(report -> policy.acceptedEpoch() == 0 || report.highestEpoch() > policy.acceptedEpoch());
        if (!policy.armed() || newer.isEmpty()) {
            return false;
        }
        NodeReport report = newer.get();
        String why = "safe mode: the records are older than what " + report.node()
                + " remembers, so they were lost or restored from an old backup. VMs without a record run on: put back what is"
                + " missing (drover vm add), then arm the cluster";
        round.put(
                settings.withFailover(policy.disarmed(Optional.empty(), why)),
                Reason.of(Severity.ERROR, Topic.OPERATION, Reason.CLUSTER, "is disarmed: " + why));
        return true;
    }

    /**
     * Whoever remembers the newest records, of those that remember newer ones than the present. The epochs of records that
     * were made anew begin anew, and may have outgrown by now what is remembered.
     */
    private static Optional<NodeReport> witness(ClusterView view) {
        return view.nodes().values().stream()
                .flatMap(node -> node.heard().stream())
                .map(NodeView.Heard::report)
                .filter(report -> report.highestEpoch() > view.epoch() || report.remembersOtherRecords())
                .max(Comparator.comparingLong(NodeReport::highestEpoch));
    }

    /** What an operator accepts who arms the cluster now. */
    public static long accepted(ClusterView view) {
        return Math.max(
                view.settings().failover().acceptedEpoch(),
                witness(view)
                        .map(report -> Math.max(view.epoch(), report.highestEpoch()))
                        .orElse(0L));
    }
}
