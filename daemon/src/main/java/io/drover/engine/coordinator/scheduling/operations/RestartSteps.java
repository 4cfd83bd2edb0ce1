package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.ReturningSteps;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.Starts;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.FailureHistory;
import io.drover.engine.coordinator.view.LostDisks;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.LeftToHypervisor;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.vm.CopyTime;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Non-live moves: the VM is stopped or saved on the source, then started or restored on the target. */
public final class RestartSteps {
    private RestartSteps() {}

    /** Saving and restoring a large VM's memory takes minutes. */
    private static final Duration SAVING = Duration.ofMinutes(20);

    /** Asks the owner to stop or save the VM, and reserves memory on the target until it runs there. */
    static OperationStep start(Round round, Operation operation, OperationStep step, VmRecord vm, Phase.Placed placed) {
        NodeId owner = placed.owner();
        if (operation.isAutomatic() && !vm.spec().isProtected()) {
            return shutDown(round, operation, step, vm, owner, StepState.DONE, "it is never restarted elsewhere");
        }
        ClusterView view = round.view();
        Optional<LostDisks> lost = view.node(owner)
                .filter(node -> operation.purpose() == Purpose.FAILING_HOST)
                .flatMap(node -> LostDisks.of(vm.spec(), node))
                .filter(LostDisks::standsStill);
        if (isForStorage(operation) && lost.isEmpty()) {
            return step.ended(
                    StepState.CANCELLED, view.now(), "it is no longer Paused-Critical", Remedy.NONE, Optional.empty());
        }
        MovePlanner.Decision decision = MovePlanner.next(round, operation, step, vm, owner);
        if (!(decision instanceof MovePlanner.Target chosen)) {
            return waitOrShutDown(round, operation, step, vm, owner, (MovePlanner.Blocked) decision);
        }
        Optional<Obstacle> obstacle =
                lost.flatMap(found -> found.obstacleAt(view.node(chosen.node()).orElseThrow(), view));
        if (obstacle.isPresent()) {
            return round.holdUp(operation, step, obstacle.get());
        }
        boolean isSaved = isSaved(round, step);
        VmRecord afresh =
                vm.savedState().isLost() ? vm.withSavedState(vm.savedState().unkept()) : vm;
        round.put(
                afresh.withStopRequest(new StopRequest(operation.id(), way(operation, isSaved, lost.isPresent())))
                        .withDrainedFrom(ReturningSteps.home(round, operation, vm, owner)),
                Reason.of(
                                Severity.WARNING,
                                !isSaved && operation.isAutomatic() && !operation.isForShutdown()
                                        ? EventKind.VM_STOPPED_FOR_FAILING_HOST
                                        : EventKind.VM,
                                vm.id(),
                                (isSaved ? "is saved on " : "is stopped on ") + owner + " to be "
                                        + (isSaved ? "restored" : "started") + " on another node"
                                        + cause(operation))
                        .on(owner)
                        .in(operation.id()));
        round.keepMemory(vm.id(), chosen.node());
        return step.begun(chosen.node(), round.view().now());
    }

    /** Returns whether an operation restarts one VM, because its host has lost its storage. */
    public static boolean isForStorage(Operation operation) {
        return operation.kind() == OperationKind.MIGRATE && operation.purpose() == Purpose.FAILING_HOST;
    }

    private static StopRequest.Way way(Operation operation, boolean isSaved, boolean standsStill) {
        if (isSaved) {
            return StopRequest.Way.SAVE;
        }
        if (operation.isForShutdown()) {
            return StopRequest.Way.URGENT;
        }
        // A guest cannot shut down without its disks.
        return standsStill ? StopRequest.Way.TURN_OFF : StopRequest.Way.SHUT_DOWN;
    }

    private static String cause(Operation operation) {
        if (operation.isAutomatic()) {
            return operation.isForShutdown() ? ", because its host is shutting down" : ", because its host is failing";
        }
        return operation.policy().force() ? ", as forced" : ", as requested";
    }

    /** Returns whether a move keeps the guest's memory. A quick one does not on every hypervisor. */
    public static boolean isSaved(Round round, OperationStep step) {
        return step.kind() == MoveKind.QUICK
                && step.source()
                        .flatMap(round.view()::node)
                        .flatMap(NodeView::report)
                        .filter(said -> said.abilities().keepsSavedGuests())
                        .isEmpty();
    }

    /** A blocked VM waits. If no node has room and its host is shutting down, it is shut down too. */
    private static OperationStep waitOrShutDown(
            Round round,
            Operation operation,
            OperationStep step,
            VmRecord vm,
            NodeId owner,
            MovePlanner.Blocked blocked) {
        if (hasWaitedEnough(round, operation, blocked)) {
            return shutDown(
                    round,
                    operation,
                    step,
                    vm,
                    owner,
                    StepState.FAILED,
                    "no other node can run it: " + blocked.obstacle().why());
        }
        return round.holdUp(operation, step, blocked.obstacle());
    }

    /** Returns whether a VM that no host takes must stop now. Other VMs may have made room before. */
    static boolean hasWaitedEnough(Round round, Operation operation, MovePlanner.Blocked blocked) {
        Duration waited = Duration.between(operation.createdAt(), round.view().now());
        boolean hasNoHost =
                blocked.obstacle().kind() == ObstacleKind.NO_HOST && waited.compareTo(Operation.IDLE_LIMIT) >= 0;
        return (hasNoHost && operation.isForShutdown()) || ShutdownRules.isOutOfTime(round, operation, false);
    }

    /** Saves the VM with its host, because no other host takes it. */
    static OperationStep saveInPlace(
            Round round, Operation drain, OperationStep step, VmRecord vm, NodeId owner, String obstacle) {
        String why = "no other node can run it: " + obstacle;
        round.put(
                vm.withSavedState(vm.savedState().unkept())
                        .withStopRequest(new StopRequest(drain.id(), StopRequest.Way.SAVE))
                        .withDrainedFrom(Optional.of(owner)),
                Reason.of(Severity.WARNING, EventKind.VM, vm.id(), "is saved with its host " + owner + ": " + why)
                        .in(drain.id()));
        return step.begun(owner, round.view().now()).saying("it is saved: " + why, Remedy.NONE);
    }

    /** Has a guest shut down that could not be saved. The host leaves no time for a second save. */
    static OperationStep afterFailedSave(Round round, OperationStep step, VmRecord vm) {
        return Retries.byRestart(round, step, "it was not saved", Remedy.of(ActionKind.SHOW_VM, vm.id()));
    }

    /** Ends the step of a VM that stays on a host that shuts down. See {@link LeftToHypervisor}. */
    static OperationStep leave(Round round, OperationStep step, NodeId owner) {
        Instant now = round.view().now();
        return step.by(MoveKind.RESTART)
                .begun(owner, now)
                .ended(StepState.DONE, now, "it cannot leave, and is left to Hyper-V", Remedy.NONE, Optional.empty());
    }

    /** Shuts the VM down with its host, unless Hyper-V is to handle it. */
    static OperationStep shutDown(
            Round round,
            Operation operation,
            OperationStep step,
            VmRecord vm,
            NodeId owner,
            StepState end,
            String why) {
        if (ShutdownRules.leavesToHypervisor(round, operation, vm)) {
            return leave(round, step, owner);
        }
        round.put(
                vm.withStopRequest(new StopRequest(operation.id(), StopRequest.Way.URGENT))
                        .withDrainedFrom(Optional.of(owner)),
                Reason.of(Severity.WARNING, EventKind.VM, vm.id(), "is shut down with its host " + owner + ": " + why)
                        .in(operation.id()));
        return step.ended(
                end,
                round.view().now(),
                "it is shut down: " + why,
                Remedy.of("it starts again once a node can run it"),
                Optional.empty());
    }

    /** Brings a running step up to date with its VM's record. */
    static OperationStep settle(Round round, Operation operation, OperationStep step, VmRecord vm) {
        Instant now = round.view().now();
        if (vm.failed() || FailureHistory.awaitsDiscard(vm, round.view())) {
            return step.ended(
                    StepState.FAILED,
                    now,
                    FailureHistory.lastFailure(vm),
                    Remedy.of(ActionKind.SHOW_VM, vm.id()),
                    Optional.empty());
        }
        if (vm.phase() instanceof Phase.Stopped && vm.desired() == DesiredState.OFF) {
            return step.doneWithoutMove(now, "it is off");
        }
        if (vm.phase() instanceof Phase.Placed placed
                && !vm.savedState().isKeptBy(placed.owner())
                && Starts.isKeeperGone(round.view(), vm)) {
            // Its new owner need not wait any longer.
            round.put(vm.withMemoryLost());
            return step;
        }
        boolean runs = vm.phase() instanceof Phase.Placed placed
                && vm.stopRequest().isEmpty()
                && Reports.isRunningOn(round.view(), vm.id(), placed.owner());
        if (runs) {
            return ended(round, operation, step, vm);
        }
        return isOverdue(round, step, vm)
                ? step.ended(
                        StepState.FAILED,
                        now,
                        hindrance(round, vm),
                        Remedy.of(ActionKind.SHOW_VM, vm.id()),
                        Optional.empty())
                : step;
    }

    private static OperationStep ended(Round round, Operation operation, OperationStep step, VmRecord vm) {
        Instant now = round.view().now();
        if (isSaved(round, step) && vm.savedState().isLost()) {
            return step.ended(
                    StepState.FAILED,
                    now,
                    "its memory may be lost: no saved state was handed over, so it was started from its files on "
                            + vm.phase().node().orElseThrow(),
                    Remedy.of("check the guest as after a power failure"),
                    Optional.empty());
        }
        if (!step.source().equals(vm.phase().node())) {
            String how = isSaved(round, step) ? "saved and restored" : "stopped and started again";
            return step.ended(StepState.DONE, now, how, Remedy.NONE, Optional.empty());
        }
        if (operation.cancelRequested()) {
            return step.ended(
                    StepState.CANCELLED, now, "cancelled; the VM keeps running", Remedy.NONE, Optional.empty());
        }
        if (operation.isForShutdown() && step.kind() == MoveKind.QUICK) {
            return afterFailedSave(round, step, vm);
        }
        // The request was not stored, the save failed, the target gave the VM back, or an operator restarted it here.
        String what = isSaved(round, step) ? "it was not saved, or not restored on its target" : "it was not stopped";
        return Retries.again(round, operation, step, what, Remedy.of(ActionKind.SHOW_VM, vm.id()), true);
    }

    /** Returns whether the move has taken too long. Applies only while the VM's node is in contact. */
    static boolean isOverdue(Round round, OperationStep step, VmRecord vm) {
        Optional<NodeId> node = vm.phase() instanceof Phase.Stopped
                ? Optional.empty()
                : vm.phase().node();
        if (node.filter(owner -> !Reports.isHeard(round.view(), owner)).isPresent()) {
            return false;
        }
        Duration stopping = isSaved(round, step) || vm.isParked()
                ? CopyTime.limit(2 * vm.spec().memory(), SAVING)
                : round.view().settings().shutdownTimeout();
        Duration limit = stopping.plus(Operation.IDLE_LIMIT.multipliedBy(2));
        Instant begun = TimeOrder.later(
                step.shuttingDownAt().or(step::startedAt).orElse(round.view().now()),
                round.view().since());
        return Duration.between(begun, round.view().now()).compareTo(limit) >= 0;
    }

    private static String hindrance(Round round, VmRecord vm) {
        if (!(vm.phase() instanceof Phase.Stopped)) {
            return vm.stopRequest().isPresent() ? "it has not shut down" : "it has not started again";
        }
        return Starts.answer(round, vm) instanceof Starts.Answer.Waits waits
                ? "it is off, " + waits.why()
                : "it is off, waiting to be started";
    }
}
