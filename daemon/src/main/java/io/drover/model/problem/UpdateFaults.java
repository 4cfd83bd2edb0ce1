package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateHistory;

/** Words a host's turn that has ended without success, by what its update command has done. */
public final class UpdateFaults {
    private UpdateFaults() {}

    /** For a host that its turn has left drained. */
    public static Fault leftDrained(NodeId node, RollingUpdate.Setback setback, UpdateHistory.Entry history) {
        if (setback.kind() != RollingUpdate.Setback.Kind.CANCELLED) {
            return FaultCatalog.rollingUpdateFailed(node, setback.why());
        }
        return history.needsReboot()
                ? rebootPending(FaultKind.MAINTENANCE_FAILED, node, "; it stays drained")
                : Fault.of(
                                FaultKind.MAINTENANCE_FAILED,
                                node,
                                "the update of " + node + " has not finished: " + setback.why())
                        .because(Cause.TURN_UNFINISHED);
    }

    /** For any other. */
    public static Fault missed(NodeId node, UpdateHistory.Miss miss, UpdateHistory.Entry history) {
        if (miss.isInstalled()) {
            return FaultCatalog.updateMissed(node, miss);
        } else if (history.needsReboot()) {
            return rebootPending(FaultKind.UPDATE_MISSED, node, "");
        }
        return history.wasAppliedIn(miss)
                ? Fault.of(
                                FaultKind.UPDATE_MISSED,
                                node,
                                node + " has its update, but its turn ended early: " + miss.why())
                        .because(Cause.TURN_UNFINISHED)
                : FaultCatalog.updateMissed(node, miss);
    }

    private static Fault rebootPending(FaultKind kind, NodeId node, String more) {
        return Fault.of(kind, node, node + " has its update, and still needs its reboot" + more)
                .because(Cause.REBOOT_PENDING);
    }
}
