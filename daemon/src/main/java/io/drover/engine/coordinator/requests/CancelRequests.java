package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MoveKind;
import java.util.Optional;

/** Handles requests to cancel work in progress. */
final class CancelRequests {
    private CancelRequests() {}

    static Verdict vm(ClusterView view, Request.CancelVm request) {
        if (view.vm(request.vm()).isEmpty()) {
            return Verdicts.unknownVm(view, request.vm());
        }
        Round round = new Round(view);
        Optional<Operation> found = round.operationOn(request.vm());
        if (found.isEmpty()) {
            return Verdicts.refused(
                    "nothing is cancelled",
                    "VM '" + request.vm() + "' is not being moved, started or stopped",
                    Remedy.of(ActionKind.SHOW_VM, request.vm()));
        }
        Operation operation = found.get();
        Optional<Verdict> refusal = refusal(operation, request);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        round.put(
                operation.vm().isPresent() ? operation.cancelling() : cancelStep(operation, request),
                Reason.of(Severity.INFO, EventKind.MIGRATION, request.vm(), "its move will be cancelled")
                        .in(operation.id())
                        .by(request.context().actor()));
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }

    /** Only moves can be cancelled. In a node operation, the move must be in progress. */
    private static Optional<Verdict> refusal(Operation operation, Request.CancelVm request) {
        String what = "VM '" + request.vm() + "' is not cancelled";
        if (operation.kind() == OperationKind.START || operation.kind() == OperationKind.STOP) {
            return Optional.of(power(what, operation));
        }
        if (operation.kind() == OperationKind.REPLICA_FAILOVER) {
            return Optional.of(Verdicts.refused(
                    what,
                    "a failover to a replica is not undone",
                    Remedy.of("to keep it off", ActionKind.STOP_VM, request.vm())));
        }
        OperationStep step = operation.step(request.vm()).orElseThrow();
        if (operation.vm().isPresent() || (step.state() == StepState.RUNNING && step.kind() == MoveKind.LIVE)) {
            return Optional.empty();
        }
        return Optional.of(Verdicts.refused(
                what,
                step.state() == StepState.RUNNING
                        ? "it is being stopped to be started on another node"
                        : "its move has not begun",
                Remedy.of(ActionKind.CANCEL_OPERATION, operation.id())));
    }

    /** Refuses to cancel a start or stop: it changes the desired state, so the opposite request undoes it. */
    private static Verdict power(String what, Operation operation) {
        boolean starts = operation.kind() == OperationKind.START;
        return Verdicts.refused(
                what,
                "operation " + operation.id() + (starts ? " starts" : " stops") + " it; only moves can be cancelled",
                Remedy.of(
                        starts ? ActionKind.STOP_VM : ActionKind.START_VM,
                        operation.vm().orElseThrow()));
    }

    /** Cancels only this attempt. The node operation continues with another target. */
    private static Operation cancelStep(Operation operation, Request.CancelVm request) {
        return operation.withStep(operation.step(request.vm()).orElseThrow().cancelling());
    }

    static Verdict operation(ClusterView view, Request.CancelOperation request) {
        Operation operation = view.operations().get(request.operation());
        if (operation == null) {
            return Verdicts.unknownOperation(request.operation());
        }
        if (operation.state().isFinal()) {
            return Verdicts.refused(
                    "operation " + operation.id() + " is not cancelled",
                    "it has ended: " + operation.message(),
                    Remedy.of(ActionKind.SHOW_OPERATION, operation.id()));
        }
        if (operation.vm().isPresent()
                && (operation.kind() == OperationKind.START || operation.kind() == OperationKind.STOP)) {
            return power("operation " + operation.id() + " is not cancelled", operation);
        }
        Round round = new Round(view);
        round.put(
                operation.cancelling(),
                Reason.of(Severity.INFO, EventKind.OPERATION, operation.id(), "will be cancelled")
                        .in(operation.id())
                        .by(request.context().actor()));
        return Verdicts.accepted(round, operation, Plan.EMPTY);
    }
}
