package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Action;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.ActionOption;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The steps of starting and stopping one VM. */
final class PowerSteps {
    private static final Duration RESUME_LIMIT = Duration.ofMinutes(1);

    private PowerSteps() {}

    /** Completes the step once the owner reports the VM running. */
    static OperationStep settleStart(Round round, OperationStep step) {
        Instant now = round.view().now();
        Optional<VmRecord> found = round.vm(step.vm());
        if (step.state().isFinal()) {
            return step;
        }
        if (found.isEmpty() || found.get().desired() == DesiredState.OFF) {
            return step.ended(StepState.CANCELLED, now, "it is no longer meant to run", Remedy.NONE, Optional.empty());
        }
        VmRecord vm = found.get();
        if (vm.failed() || FailureHistory.awaitsDiscard(vm, round.view())) {
            return step.ended(
                    StepState.FAILED,
                    now,
                    FailureHistory.lastFailure(vm),
                    Remedy.of(ActionKind.SHOW_VM, vm.id()),
                    Optional.empty());
        }
        if (vm.stopRequest().isPresent()) {
            return step.waitingFor("waiting for it to shut down before it starts again", Remedy.NONE);
        }
        if (vm.phase() instanceof Phase.Placed placed && Reports.isRunningOn(round.view(), vm.id(), placed.owner())) {
            return step.ended(StepState.DONE, now, "runs on " + placed.owner(), Remedy.NONE, Optional.empty());
        }
        if (vm.phase() instanceof Phase.Stopped && Starts.answer(round, vm) instanceof Starts.Answer.Waits waits) {
            return step.waitingFor(waits.why(), Remedy.of(ActionKind.SHOW_VM, vm.id()));
        }
        return step.waitingFor("starting", Remedy.NONE);
    }

    /** Like a start, but fails if the guest stays paused, because the hypervisor refuses. */
    static OperationStep settleResume(Round round, Operation operation, OperationStep step) {
        OperationStep next = settleStart(round, step);
        Instant now = round.view().now();
        return next.state().isFinal() || now.isBefore(operation.createdAt().plus(RESUME_LIMIT))
                ? next
                : step.ended(
                        StepState.FAILED,
                        now,
                        "its host has not resumed it",
                        Remedy.of(ActionKind.EXPLAIN_VM, step.vm()),
                        Optional.empty());
    }

    /** Like a start, but the step keeps running until the VM is assigned again, which reserves its memory on its host. */
    static OperationStep settleRestart(Round round, Operation operation, OperationStep step) {
        OperationStep next = settleStart(round, step);
        if (next.state().isFinal() || step.state() != StepState.RUNNING) {
            return next;
        }
        VmRecord vm = round.vm(step.vm()).orElseThrow();
        boolean isStopping = vm.stopRequest()
                .filter(request -> request.operation().equals(operation.id()))
                .isPresent();
        if (isStopping && RestartSteps.isOverdue(round, step, vm)) {
            return step.ended(
                    StepState.FAILED,
                    round.view().now(),
                    "it has not shut down",
                    Remedy.of(ActionKind.SHOW_VM, vm.id()),
                    Optional.empty());
        }
        boolean awaitsItsHost = vm.phase() instanceof Phase.Stopped
                && StartPolicy.restartHost(round, vm).isPresent();
        return isStopping || awaitsItsHost ? step.saying(next.message(), next.remedy()) : next;
    }

    /** Completes the step once no node may run the VM. */
    static OperationStep settleStop(Round round, OperationStep step) {
        Instant now = round.view().now();
        Optional<VmRecord> found = round.vm(step.vm());
        if (step.state().isFinal()) {
            return step;
        }
        if (found.isEmpty() || found.get().desired() == DesiredState.RUNNING) {
            return step.ended(StepState.CANCELLED, now, "it is meant to run again", Remedy.NONE, Optional.empty());
        }
        if (found.get().phase() instanceof Phase.Stopped) {
            return step.ended(StepState.DONE, now, "it is off", Remedy.NONE, Optional.empty());
        }
        return step.waitingFor(
                "waiting for the guest to shut down",
                Remedy.of(Action.of(ActionKind.STOP_VM, step.vm()).with(ActionOption.OFF)));
    }

    /** Completes the step of a preemption once the VM is off. */
    static OperationStep settlePreemption(Round round, Operation operation, OperationStep step) {
        Optional<VmRecord> vm = round.vm(step.vm());
        boolean isAsked = vm.flatMap(VmRecord::stopRequest)
                .filter(request -> request.operation().equals(operation.id()))
                .isPresent();
        if (step.state().isFinal() || isAsked) {
            return step;
        }
        boolean isOff =
                vm.filter(record -> record.phase() instanceof Phase.Stopped).isPresent();
        return step.ended(
                isOff ? StepState.DONE : StepState.CANCELLED,
                round.view().now(),
                isOff ? "it is off" : "it no longer has to be stopped",
                Remedy.NONE,
                Optional.empty());
    }
}
