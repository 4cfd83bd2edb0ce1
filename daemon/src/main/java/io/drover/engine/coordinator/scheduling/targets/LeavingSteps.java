package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives an operation that empties a node a step for each VM that has to leave. Late arrivals come last. Pure. */
public final class LeavingSteps {
    private LeavingSteps() {}

    /** Adds a step for each VM that is on the node and has none, or has come back to it. */
    public static Operation withLeavingVms(Round round, Operation operation) {
        NodeId node = operation.node().orElseThrow();
        Instant now = round.view().now();
        Map<VmId, OperationStep> steps = new LinkedHashMap<>();
        operation.steps().forEach(step -> steps.put(step.vm(), step));
        // A move may be in a VM's record although the write of its step was lost.
        List<VmRecord> newcomers = Stream.concat(
                        round.vms().placedOn(node).stream(), round.vms().movedBy(operation.id()).values().stream())
                .filter(vm -> !steps.containsKey(vm.id()) && !vm.spec().isWatched() && !vm.isParked())
                .filter(vm -> !operation.isRequestedDrain() || !Reports.isKeptSaved(round.view(), vm))
                .distinct()
                .toList();
        // A VM that arrived later gets the same waiting time as those already there.
        boolean isLate = now.isAfter(operation.createdAt().plus(Reports.NEXT_REPORT));
        for (VmRecord vm : MoveOrder.of(round, newcomers)) {
            OperationStep first = operation.isRequestedDrain() && isPausedAndSavable(round, vm)
                    ? OperationStep.queued(vm.id(), MoveKind.QUICK, operation.node())
                    : firstStep(round.view(), vm, operation);
            steps.put(vm.id(), isLate && !first.state().isFinal() ? first.from(now) : first);
        }
        for (VmRecord vm : round.vms().placedOn(node)) {
            if (vm.stopRequest().isEmpty()) {
                steps.computeIfPresent(
                        vm.id(),
                        (id, step) ->
                                followingPause(round, operation, reopened(round.view(), operation, step, vm), vm));
            }
        }
        return operation.withSteps(List.copyOf(steps.values()));
    }

    /** In a requested drain, a waiting step is a quick one for as long as its guest is paused, and notes since when. */
    private static OperationStep followingPause(Round round, Operation operation, OperationStep step, VmRecord vm) {
        if (!operation.isRequestedDrain() || step.state() != StepState.WAITING) {
            return step;
        }
        Instant now = round.view().now();
        if (isPausedAndSavable(round, vm)) {
            return step.kind() == MoveKind.QUICK && step.startedAt().isPresent()
                    ? step
                    : step.by(MoveKind.QUICK).waitingSince(now);
        } else if (step.kind() != MoveKind.QUICK) {
            return step;
        }
        OperationStep first = firstStep(round.view(), vm, operation);
        OperationStep usual = first.isPlannedFailover() ? step.byPlannedFailover() : step.by(first.kind());
        return first.state().isFinal()
                ? usual.ended(first.state(), now, first.message(), first.remedy(), Optional.empty())
                : usual;
    }

    /** Repeats a step that has ended if its VM still has to leave. Attempt numbers go on, because they must not repeat. */
    private static OperationStep reopened(ClusterView view, Operation operation, OperationStep step, VmRecord vm) {
        Remedy remedy = Remedy.of(ActionKind.SHOW_VM, vm.id());
        boolean wasLeftToHypervisor = operation.isForShutdown() && step.state() == StepState.DONE && step.isKept();
        if (wasLeftToHypervisor && vm.spec().isProtected()) {
            return step.by(ShutdownRules.kind(view, vm, operation.node().orElseThrow()))
                    .retry(Optional.empty(), view.now(), "it has become highly available", remedy);
        }
        return hasComeBack(view, operation, step, vm)
                ? step.retry(Optional.empty(), view.now(), "it has come back", remedy)
                : step;
    }

    /** Whether a VM on the node had left it, or was passed over while it was saved or only watched. */
    private static boolean hasComeBack(ClusterView view, Operation operation, OperationStep step, VmRecord vm) {
        if (step.state() == StepState.CANCELLED && operation.kind() == OperationKind.DRAIN) {
            NodeId node = operation.node().orElseThrow();
            return !vm.spec().isWatched()
                    && !vm.isParked()
                    && (Reports.isRunningOn(view, vm.id(), node)
                            || (operation.purpose() == Purpose.ROLLING_UPDATE && isJustRestored(view, vm, node)));
        }
        return step.state() == StepState.DONE && !step.isKept();
    }

    /** An update waits for a saved guest. The owner's write that it is no longer saved may overtake its report. */
    private static boolean isJustRestored(ClusterView view, VmRecord vm, NodeId node) {
        return vm.desired() == DesiredState.RUNNING
                && !vm.isKeptSaved()
                && Reports.guest(view, vm.id(), node)
                        .filter(guest -> guest.state() == GuestState.SAVED)
                        .isPresent();
    }

    /** Returns the first step for a VM that must leave the node. */
    private static OperationStep firstStep(ClusterView view, VmRecord vm, Operation operation) {
        Optional<NodeId> source = operation.node();
        if (operation.isForShutdown()) {
            return OperationStep.queued(vm.id(), ShutdownRules.kind(view, vm, source.orElseThrow()), source);
        }
        boolean isLastStep = operation.policy().force() && operation.purpose() == Purpose.FAILING_HOST;
        if (isLastStep && vm.spec().failsOver()) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source);
        }
        if (vm.spec().leavesLive()) {
            return OperationStep.queued(vm.id(), MoveKind.LIVE, source);
        }
        if (PlannedFailoverPermission.isPermitted(view, operation, vm)) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source).byPlannedFailover();
        }
        if (operation.policy().force()
                && !isLastStep
                && vm.spec().traits().pin().isEmpty()) {
            return OperationStep.queued(vm.id(), MoveKind.RESTART, source);
        }
        Obstacle notLive = PlannedFailoverPermission.notLive(view, vm);
        return OperationStep.waiting(vm.id(), MoveKind.RESTART, source, "")
                .ended(StepState.FAILED, view.now(), notLive.why(), notLive.remedy(), Optional.empty());
    }

    /** Returns why a drain must not save or shut down a VM that cannot leave. */
    public static Optional<Obstacle> objectionToStop(Round round, Operation drain, VmRecord vm) {
        return objectionToStop(round, drain.policy().immovable(), vm);
    }

    private static Optional<Obstacle> objectionToStop(Round round, Immovable immovable, VmRecord vm) {
        return switch (immovable) {
            case FAIL, RUN -> Optional.empty();
            case SHUT_DOWN -> TemporaryStop.DRAIN_SHUT_DOWN.obstacle(round, vm);
            case SAVE ->
                vm.spec().traits().mobilityLimits().contains(MobilityLimit.ASSIGNED_DEVICE)
                        ? Optional.of(Obstacles.notSavable(vm.id()))
                        : TemporaryStop.DRAIN_SAVE.obstacle(round, vm);
        };
    }

    /** Returns whether a drain saves a VM because somebody has paused it. It then keeps its memory, and does not run. */
    public static boolean isPausedAndSavable(Round round, VmRecord vm) {
        ClusterView view = round.view();
        return Reports.isResumable(view, vm)
                && Reports.guest(view, vm.id(), vm.phase().node().orElseThrow())
                        .filter(guest -> !guest.isHeld() && guest.message().isEmpty())
                        .isPresent()
                && objectionToStop(round, Immovable.SAVE, vm).isEmpty();
    }
}
