package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.scheduling.targets.Remedies;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.scheduling.targets.WaitReasons;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Moves by planned failover. A step stores the first stage, and then only follows {@link PlannedFailoverStages} until the VM
 * runs again. It is not repeated, because each attempt can restart the guest.
 */
final class PlannedFailoverSteps {
    /** For a host that is out of contact, and for a start that something other than a dependency holds up. */
    private static final Duration WAIT_LIMIT = Duration.ofMinutes(2);
    /** For Hyper-V's failover, for a cancellation, and for the start of one VM. */
    private static final Duration STEP_LIMIT = Duration.ofMinutes(10);

    private PlannedFailoverSteps() {}

    /** Begins the checks, and reserves memory on the replica's host until the VM runs there. */
    static OperationStep start(Round round, Operation operation, OperationStep step, VmRecord vm) {
        NodeId source = vm.phase().node().orElseThrow();
        if (vm.replica().isFailoverPending()) {
            return round.holdUp(operation, step, Obstacles.moving(vm.id()));
        } else if (MovePlanner.wanted(operation, step).equals(Optional.of(source))) {
            return end(round, step, StepState.DONE, "it is there already");
        }
        Optional<String> refusal = DrainStops.refusal(round, operation, vm.id());
        if (refusal.isPresent()
                && vm.phase() instanceof Phase.Placed
                && !operation.policy().defersPlannedFailovers()) {
            return DrainStops.refused(round, operation, step, refusal.get());
        }

        MovePlanner.Decision decision = PlannedFailoverRules.choose(round, round.hosts(), operation, vm);
        if (!(decision instanceof MovePlanner.Target chosen)) {
            return round.holdUp(operation, step, ((MovePlanner.Blocked) decision).obstacle());
        } else if (operation.policy().defersPlannedFailovers()) {
            OperationStep kept =
                    step.by(MoveKind.RESTART).begun(source, round.view().now());
            return end(round, kept, StepState.DONE, "keeps running until " + source + " needs a reboot");
        }
        OperationStep begun = step.begun(chosen.node(), round.view().now());
        PlannedFailover planned = PlannedFailover.begun(
                operation.id(),
                begun.attempts(),
                source,
                chosen.node(),
                round.view().now());
        round.put(
                vm.withReplica(vm.replica().withPlanned(Optional.of(planned))),
                Reason.of(Severity.INFO, EventKind.VM, vm.id(), planned.text()).in(operation.id()));
        round.keepMemory(vm.id(), chosen.node());
        round.explainChoice(vm.id(), chosen.why());
        return begun;
    }

    /** Brings a running step up to date. It goes by the stored record, because a write of this round may still fail. */
    static OperationStep settle(Round round, Operation operation, OperationStep step) {
        VmRecord vm = round.view().vm(step.vm()).orElseThrow();
        PlannedFailover planned =
                vm.replica().plannedBy(operation.id(), step.attempts()).orElse(null);
        if (planned == null) {
            return vm.phase() instanceof Phase.Placed && vm.phase().node().equals(step.source())
                    ? Retries.again(round, operation, step, "its planned failover was not stored", show(step), true)
                    : end(
                            round,
                            step,
                            StepState.FAILED,
                            "its planned failover was overtaken; " + vm.phase().text());
        }
        return switch (planned.stage()) {
            case CHECKING ->
                step.saying(
                        PlannedFailoverWaits.of(round, vm, planned)
                                .map(why -> "waiting for " + why)
                                .orElse("it " + planned.text()),
                        Remedy.NONE);
            case SYNCHRONIZING -> step.saying("it " + planned.text(), Remedy.NONE);
            case CANCELLING, REVERSING -> followHost(round, step, vm, planned);
            case NOT_BEGUN -> ended(round, operation, step, planned);
            case CANCELLED, REVERSED, NOT_REVERSED -> followStart(round, operation, step, vm, planned);
        };
    }

    private static OperationStep followHost(Round round, OperationStep step, VmRecord vm, PlannedFailover planned) {
        String text = "it is " + WaitReasons.forPlannedFailover(round.view(), vm, planned);
        Remedy remedy = Remedies.inPlannedFailover(round.view(), vm, planned);
        return isHostLost(round, vm, planned) || hasLasted(round, planned, STEP_LIMIT)
                ? step.ended(StepState.FAILED, round.view().now(), text, remedy.orElse(show(step)), Optional.empty())
                : step.saying(text, remedy);
    }

    private static OperationStep followStart(
            Round round, Operation operation, OperationStep step, VmRecord vm, PlannedFailover planned) {
        // A guest may act on a shutdown request much later. Its agent starts it then, so a cancelled step need not
        // wait.
        boolean runs =
                vm.phase() instanceof Phase.Placed placed && Reports.isRunningOn(round.view(), vm.id(), placed.owner());
        boolean awaitsShutdown = vm.isShutdownPending() && !operation.cancelRequested() && !step.cancelRequested();
        if ((runs && !awaitsShutdown) || vm.desired() == DesiredState.OFF || vm.isKeptSaved() || round.isStopped()) {
            return ended(round, operation, step, planned);
        } else if (vm.failed()) {
            return step.ended(
                    StepState.FAILED,
                    round.view().now(),
                    "it " + planned.text() + "; it does not start: " + FailureHistory.lastFailure(vm),
                    planned.stage() == Stage.REVERSED
                            ? Remedy.of("to return it", ReplicaObstacles.byPlannedFailover(vm.id(), planned.source()))
                            : show(step),
                    Optional.empty());
        }
        Optional<Starts.Answer.Waits> wait =
                vm.phase() instanceof Phase.Stopped && Starts.answer(round, vm) instanceof Starts.Answer.Waits waits
                        ? Optional.of(waits)
                        : Optional.empty();
        boolean isStuck = wait.filter(waits -> waits.cause() != Cause.DEPENDENCY
                        || StartOrder.stuckDependency(round, vm).isPresent())
                .isPresent();
        String text = "it " + planned.text() + "; it is "
                + wait.map(Starts.Answer.Waits::why)
                        .orElse(runs ? "running, but may still act on the request to shut down" : "starting");
        return isHostLost(round, vm, planned)
                        || hasLasted(round, planned, isStuck ? WAIT_LIMIT : timeToStart(round, vm))
                ? end(round, step, StepState.FAILED, text)
                : step.saying(text, Remedy.NONE);
    }

    private static Duration timeToStart(Round round, VmRecord vm) {
        return StartOrder.dependencies(round.view(), vm.spec()).stream()
                .flatMap(name -> round.vm(name).stream())
                .map(other -> STEP_LIMIT.plus(other.spec().readyAfter()))
                .reduce(STEP_LIMIT, Duration::plus);
    }

    private static OperationStep ended(Round round, Operation operation, OperationStep step, PlannedFailover planned) {
        boolean hasStayed = planned.stage() == Stage.NOT_BEGUN || planned.stage() == Stage.CANCELLED;
        boolean isCalledOff = operation.cancelRequested()
                || (!operation.emptiesNode() && new RollingUpdateState(round.view()).isPastEndTime(operation));
        StepState failed = hasStayed && isCalledOff ? StepState.CANCELLED : StepState.FAILED;
        return end(round, step, planned.stage() == Stage.REVERSED ? StepState.DONE : failed, "it " + planned.text());
    }

    private static boolean isHostLost(Round round, VmRecord vm, PlannedFailover planned) {
        return vm.phase()
                .node()
                .flatMap(round.view()::node)
                .filter(host -> !NodeStates.isGone(host.record())
                        && (NodeStates.isInContact(host, round.view()) || !hasLasted(round, planned, WAIT_LIMIT)))
                .isEmpty();
    }

    private static boolean hasLasted(Round round, PlannedFailover planned, Duration limit) {
        return !round.view()
                .now()
                .isBefore(TimeOrder.later(planned.since(), round.view().since()).plus(limit));
    }

    private static OperationStep end(Round round, OperationStep step, StepState state, String text) {
        return step.ended(
                state,
                round.view().now(),
                text,
                state == StepState.FAILED ? show(step) : Remedy.NONE,
                Optional.empty());
    }

    private static Remedy show(OperationStep step) {
        return Remedy.of(ActionKind.SHOW_VM, step.vm());
    }
}
