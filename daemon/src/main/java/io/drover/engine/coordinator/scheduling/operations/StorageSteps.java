package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StorageMove;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.Optional;

/** Moves a VM's files without moving the VM. The request to its owner is written in the VM's record. */
public final class StorageSteps {
    private StorageSteps() {}

    /** Whether the step moves only the files and leaves the VM on its owner. */
    public static boolean isMeant(OperationStep step, NodeId owner, Optional<NodeId> wanted) {
        return !step.storage().isEmpty() && wanted.map(owner::equals).orElse(true);
    }

    /** Asks the owner to move the files. */
    static OperationStep start(Round round, Operation operation, OperationStep step, VmRecord vm, Phase.Placed placed) {
        NodeId owner = placed.owner();
        Instant now = round.view().now();
        if (!step.source().equals(Optional.of(owner))) {
            return step.ended(
                    StepState.CANCELLED,
                    now,
                    "it is on " + owner + " by now; its files stay where they are",
                    Remedy.of(ActionKind.SHOW_VM, vm.id()),
                    Optional.empty());
        }
        if (!Reports.isRunningOn(round.view(), vm.id(), owner)) {
            return round.holdUp(operation, step, Obstacles.notReported(vm.id(), owner));
        }
        OperationStep begun = step.begun(owner, now);
        StorageMove move = new StorageMove(operation.id(), begun.attempts(), step.storage());
        round.put(
                vm.movingStorage(move),
                Reason.of(
                                Severity.INFO,
                                EventKind.MIGRATION,
                                vm.id(),
                                "moves " + step.storage().text() + ", and stays on " + owner
                                        + (begun.attempts() > 1 ? " (try " + begun.attempts() + ")" : ""))
                        .in(operation.id()));
        return begun;
    }

    /** Whether the operation's request to the owner is still pending. */
    static boolean isAsked(Operation operation, VmRecord vm) {
        return vm.storageMove()
                .filter(move -> move.operation().equals(operation.id()))
                .isPresent();
    }
}
