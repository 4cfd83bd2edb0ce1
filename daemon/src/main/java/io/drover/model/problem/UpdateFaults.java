package io.drover.model.problem;

import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.model.update.UpdateHistory;
import io.drover.model.update.UpdateWait;
import java.util.Optional;
import java.util.function.Supplier;

/** Words a host's turn that has ended without success, by what its update command has done. */
public final class UpdateFaults {
    private UpdateFaults() {}

    /** For a host that its turn has left drained. */
    public static Fault leftDrained(NodeId node, RollingUpdate.Setback setback, UpdateHistory.Entry history) {
        Optional<String> failure = history.unproven().flatMap(TurnReport::failure);
        if (setback.kind() != RollingUpdate.Setback.Kind.CANCELLED) {
            return FaultCatalog.rollingUpdateFailed(node, setback.why());
        } else if (failure.isPresent()) {
            return FaultCatalog.rollingUpdateFailed(node, failure.get());
        }
        return history.needsReboot()
                ? rebootPending(FaultKind.MAINTENANCE_FAILED, node, "; it stays drained")
                : Fault.of(
                                FaultKind.MAINTENANCE_FAILED,
                                node,
                                "the update of " + node + " has not finished: " + setback.why())
                        .because(Cause.TURN_UNFINISHED);
    }

    /**
     * For any other: one that is unproven after its turn, or has missed an update.
     *
     * @param shortfall says what an unproven host that is back from its update still lacks
     */
    public static Optional<Fault> of(
            NodeId node, UpdateHistory.Entry history, Supplier<Optional<Finding<UpdateWait>>> shortfall) {
        Optional<TurnReport> unproven = history.unproven();
        Optional<String> missed = history.unresolved().map(UpdateHistory.Miss::why);
        if (unproven.filter(turn -> turn.endedAt().isPresent() || missed.isPresent())
                .isEmpty()) {
            return missed.map(why -> Fault.of(FaultKind.UPDATE_MISSED, node, node + " was not updated: " + why));
        }
        TurnReport turn = unproven.orElseThrow();
        if (turn.failure().isPresent()) {
            return Optional.of(failed(node, turn.failure().get()));
        } else if (history.needsReboot()) {
            return Optional.of(rebootPending(FaultKind.UPDATE_MISSED, node, ""));
        } else if (!turn.isApplied()) {
            return Optional.of(Fault.of(
                    FaultKind.UPDATE_MISSED,
                    node,
                    node + " was not updated, and is unproven"
                            + missed.map(why -> ": " + why).orElse("")));
        }
        String why = shortfall
                .get()
                .filter(found -> found.isLasting() && turn.backAt().isPresent())
                .map(Finding::text)
                .orElseGet(() -> "it is unproven"
                        + missed.map(end -> ", and its turn ended early: " + end)
                                .orElse(""));
        return Optional.of(Fault.of(FaultKind.UPDATE_MISSED, node, node + " has its update, but " + why)
                .because(Cause.TURN_UNFINISHED));
    }

    /** For a host in service that has failed a trial, or whose VMs have failed on it. */
    public static Fault failed(NodeId node, String why) {
        return Fault.of(FaultKind.UPDATE_MISSED, node, node + " does not work after its update: " + why)
                .because(Cause.UPDATE_FAILED);
    }

    private static Fault rebootPending(FaultKind kind, NodeId node, String more) {
        return Fault.of(kind, node, node + " has its update, and still needs its reboot" + more)
                .because(Cause.REBOOT_PENDING);
    }
}
