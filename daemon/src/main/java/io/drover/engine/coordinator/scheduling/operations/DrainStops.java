package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.VmRecord;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a requested drain may stop a guest now: save it, shut it down or restart it elsewhere. That is in vain if
 * another VM stays, so each of the others must first have left or be ready to stop too. A rolling update stops no guest
 * after its end time, also not to fail it back. Pure.
 */
final class DrainStops {
    private static final String OTHERS = "the other VMs to leave or to be ready to stop";

    private DrainStops() {}

    /** Returns why the operation must not stop this VM at all. */
    static Optional<String> refusal(Round round, Operation operation, VmId vm) {
        if (new RollingUpdateState(round.view()).isPastEndTime(operation)) {
            return Optional.of("the rolling update's end time has passed");
        } else if (!operation.isRequestedDrain()) {
            return Optional.empty();
        }
        WindowsDrains.Progress windows = WindowsDrains.progress(round.view(), operation);
        if (windows instanceof WindowsDrains.Progress.Failed) {
            return Optional.of("the drain has failed in the Windows cluster");
        }
        // A guest that Windows is moving may not be known as a role yet.
        Stream<VmId> unmoved = operation.mindsOthers() && !(windows instanceof WindowsDrains.Progress.Pending)
                ? OtherVms.left(round.view(), operation.node().orElseThrow()).stream()
                        .flatMap(obstacle -> obstacle.vm().stream())
                : Stream.empty();
        Stream<VmId> failed = others(round, operation, vm)
                .filter(step -> hasFailed(round, operation, step))
                .map(OperationStep::vm);
        return Stream.concat(unmoved, failed).findFirst().map(other -> "the drain fails for " + other);
    }

    /** Returns what must come before this VM's stop, worded to follow "waiting for". */
    static Optional<String> awaited(Round round, Operation operation, VmId vm) {
        if (!operation.isRequestedDrain()) {
            return Optional.empty();
        } else if (WindowsDrains.progress(round.view(), operation) instanceof WindowsDrains.Progress.Pending) {
            return Optional.of("the roles to leave");
        }
        return others(round, operation, vm)
                        .allMatch(step -> step.state().isFinal()
                                || isReady(round, operation, step)
                                || followsPartner(round, operation, step))
                ? Optional.empty()
                : Optional.of(OTHERS);
    }

    /** Returns whether a step only waits for the others, so that it is not what keeps the drain from ending. */
    static boolean isHeld(Round round, Operation operation, OperationStep step) {
        boolean hasNotStopped = step.state() == StepState.WAITING
                || planned(round, operation, step)
                        .filter(planned -> planned.stage() == Stage.CHECKING)
                        .isPresent();
        return operation.isRequestedDrain()
                && hasNotStopped
                && isReady(round, operation, step)
                && awaited(round, operation, step.vm()).isPresent();
    }

    /** Returns a step that has ended because of a {@link #refusal}. A failback that is left out is no failure. */
    static OperationStep refused(Round round, Operation operation, OperationStep step, String why) {
        return step.ended(
                operation.emptiesNode() ? StepState.FAILED : StepState.CANCELLED,
                round.view().now(),
                notStopped(why),
                remedy(operation),
                Optional.empty());
    }

    static Remedy remedy(Operation operation) {
        return Remedy.of(ActionKind.SHOW_OPERATION, operation.id());
    }

    static String notStopped(String refusal) {
        return "it is not stopped, because " + refusal;
    }

    /** Begins a restart elsewhere. While that waits for the others, its step has a target if a host would take the VM. */
    static OperationStep restart(Round round, Operation drain, OperationStep step, VmRecord vm, Phase.Placed placed) {
        Optional<String> refusal = refusal(round, drain, vm.id());
        Optional<String> awaited = awaited(round, drain, vm.id());
        if (refusal.isPresent()) {
            return refused(round, drain, step, refusal.get());
        } else if (awaited.isPresent()
                && MovePlanner.next(round, drain, step, vm, placed.owner()) instanceof MovePlanner.Target target) {
            round.keepMemory(vm.id(), target.node());
            return round.holdUp(drain, step.to(target.node()), Obstacles.busy(vm.id(), awaited.get()));
        }
        return RestartSteps.start(round, drain, step, vm, placed);
    }

    /** The steps of the other VMs, except those for which {@link Immovable} is a sure way out. */
    private static Stream<OperationStep> others(Round round, Operation drain, VmId vm) {
        return drain.steps().stream().filter(step -> !step.vm().equals(vm) && !StayingVms.canKeep(round, drain, step));
    }

    /** A planned failover's record shows its failure before its step does. */
    private static boolean hasFailed(Round round, Operation drain, OperationStep step) {
        return step.state() == StepState.FAILED
                || planned(round, drain, step)
                        .filter(planned -> !planned.failure().isEmpty())
                        .isPresent();
    }

    private static boolean isReady(Round round, Operation drain, OperationStep step) {
        if (step.isPlannedFailover()) {
            return planned(round, drain, step)
                    .filter(planned -> planned.stage() != Stage.CHECKING
                            || PlannedFailoverNeeds.unmet(
                                            round, round.vm(step.vm()).orElseThrow(), planned)
                                    .isEmpty())
                    .isPresent();
        }
        return step.kind() == MoveKind.QUICK
                || (step.kind() == MoveKind.RESTART && step.target().isPresent());
    }

    private static Optional<PlannedFailover> planned(Round round, Operation drain, OperationStep step) {
        return round.vm(step.vm())
                .filter(vm -> step.isPlannedFailover() && step.state() == StepState.RUNNING)
                .flatMap(vm -> vm.replica().plannedBy(drain.id(), step.attempts()));
    }

    /** A VM that must stay with one that restarts can migrate only afterwards. */
    private static boolean followsPartner(Round round, Operation drain, OperationStep step) {
        return step.state() == StepState.WAITING
                && step.kind() == MoveKind.LIVE
                && round.affinity().group(step.vm()).stream()
                        .flatMap(partner -> drain.step(partner).stream())
                        .anyMatch(partner -> partner.kind() == MoveKind.RESTART);
    }
}
