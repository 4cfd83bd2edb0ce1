package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.scheduling.targets.ReturningSteps;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.report.LocalFolder;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.StoragePlan;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Carries out an operation's moves. Starts waiting steps as slots and memory allow, and reads the outcome of running
 * steps from the VM records. All state is in the records, so the next coordinator continues where this one stopped.
 */
public final class MoveSteps {

    /** A guest that never becomes ready must not stop an update. */
    private static final Duration READINESS_WAIT = Duration.ofMinutes(3);

    private MoveSteps() {}

    /** Brings a step up to date with its VM's record. */
    static OperationStep settle(Round round, Operation operation, OperationStep step) {
        if (step.state().isFinal()) {
            return step;
        }
        Instant now = round.view().now();
        Optional<VmRecord> found = round.vm(step.vm());
        if (found.isEmpty()) {
            return step.ended(
                    StepState.CANCELLED, now, "the VM was removed from the cluster", Remedy.NONE, Optional.empty());
        }
        VmRecord vm = found.get();
        if (wentDownWithNode(operation, vm)) {
            return step.doneWithoutMove(now, "it went down with its host");
        }
        OperationStep current = step.state() == StepState.WAITING ? adopted(operation, step, vm, now) : step;
        if (current.state() == StepState.WAITING) {
            return current;
        }
        if (current.isKept()) {
            return operation.isForShutdown()
                    ? ShutdownSteps.settleSavedInPlace(round, current, vm)
                    : KeptSteps.settle(round, operation, current, vm);
        }
        if (current.isPlannedFailover()) {
            return PlannedFailoverSteps.settle(round, operation, current);
        }
        return current.kind() == MoveKind.LIVE
                ? settleLive(round, operation, current, vm)
                : RestartSteps.settle(round, operation, current, vm);
    }

    /**
     * Marks a waiting step as begun if its next attempt is already in the VM's record. This happens when the VM was
     * stored but the operation was not, because the write was lost or the coordinator stopped in between.
     */
    private static OperationStep adopted(Operation operation, OperationStep step, VmRecord vm, Instant now) {
        int next = step.attempts() + 1;
        Optional<PlannedFailover> planned = vm.replica().plannedBy(operation.id(), next);
        if (planned.isPresent()) {
            return step.byPlannedFailover().begun(planned.get().target(), now);
        }
        if (vm.phase() instanceof Phase.Migrating migrating
                && migrating.operation().equals(operation.id())
                && migrating.attempt() == next) {
            return step.begun(migrating.target(), now);
        }
        if (vm.storageMove()
                .filter(move -> move.operation().equals(operation.id()) && move.attempt() == next)
                .isPresent()) {
            return step.begun(vm.phase().node().orElseThrow(), now);
        }
        return vm.lastMigration()
                .filter(last -> last.operation().equals(operation.id()) && last.attempt() == next)
                .map(last -> step.begun(last.target(), now))
                .orElse(step);
    }

    private static OperationStep settleLive(Round round, Operation operation, OperationStep step, VmRecord vm) {
        Instant now = round.view().now();
        if (vm.phase() instanceof Phase.Migrating migrating
                && migrating.operation().equals(operation.id())) {
            OperationStep told = OverdueMoves.told(round.view(), step, vm, migrating);
            boolean isOutOfTime = ShutdownRules.drainOf(round, migrating.source())
                    .filter(shutdown -> ShutdownRules.isOutOfTime(round, shutdown, false))
                    .filter(shutdown -> !ShutdownRules.mayFinish(round.view(), shutdown, step, vm))
                    .isPresent();
            return isOutOfTime ? told.cancelling() : told;
        }
        if (StorageSteps.isAsked(operation, vm)) {
            return step;
        }
        Optional<MigrationResult> result = vm.lastMigration()
                .filter(last -> last.operation().equals(operation.id()) && last.attempt() == step.attempts());
        if (result.isEmpty()) {
            return Retries.again(
                    round,
                    operation,
                    step,
                    "the move ended without a result",
                    Remedy.of(ActionKind.SHOW_VM, vm.id()),
                    true);
        }
        MigrationResult ended = result.get();
        return switch (ended.outcome()) {
            case SUCCEEDED -> step.ended(StepState.DONE, now, "", Remedy.NONE, Optional.of(MigrationFigures.of(ended)));
            case CANCELLED -> cancelled(round, operation, step, ended);
            case FAILED ->
                Retries.again(round, operation, step, ended.reason(), Remedy.of(ended.remedy()), ended.retryable());
            case NO_SLOT ->
                Retries.again(round, operation, step.putOff(), ended.reason(), Remedy.of(ended.remedy()), true);
            case LOST -> LostInMigration.settle(round, operation, step, vm, ended);
        };
    }

    /** Handles a cancelled attempt. A VM that must leave its node tries another target; a standalone move ends. */
    private static OperationStep cancelled(
            Round round, Operation operation, OperationStep step, MigrationResult result) {
        if (!operation.cancelRequested() && !step.cancelRequested()) {
            return Retries.again(
                    round, operation, step, result.reason(), Remedy.of(result.remedy()), result.retryable());
        }

        if (operation.emptiesNode() && operation.isPastDeadline(round.view().now())) {
            return step.ended(
                    StepState.FAILED,
                    round.view().now(),
                    "the deadline passed: the move was cancelled",
                    OperationResults.LONGER_DEADLINE,
                    Optional.empty());
        }
        if (operation.emptiesNode() && !operation.cancelRequested()) {
            return Retries.again(
                    round, operation, step, "cancelled by an operator", Remedy.of("drain the node again"), true);
        }
        return step.ended(
                StepState.CANCELLED,
                round.view().now(),
                "cancelled; the VM keeps running",
                Remedy.NONE,
                Optional.empty());
    }

    /** Starts the waiting steps that can start, and records what the others are waiting for. */
    public static Operation start(Round round, Operation operation) {
        return operation.mapSteps(step -> {
            if (step.state() != StepState.WAITING || !isDue(round, operation, step)) {
                return step;
            }
            Optional<NodeId> planned = round.unplan(step.vm());
            OperationStep next =
                    startStep(round, operation, operation.isRequestedDrain() ? step.withoutTarget() : step);
            if (next.state() == StepState.WAITING) {
                planned.ifPresent(target -> round.plan(step.vm(), target));
            }
            return next;
        });
    }

    private static OperationStep startStep(Round round, Operation operation, OperationStep step) {
        Optional<NodeId> wanted = MovePlanner.wanted(operation, step);
        Instant now = round.view().now();
        Optional<VmRecord> found = round.vm(step.vm());
        if (found.isEmpty()) {
            return step.ended(
                    StepState.CANCELLED, now, "the VM was removed from the cluster", Remedy.NONE, Optional.empty());
        }
        VmRecord vm = found.get();
        if (ShutdownRules.isOverridden(round, operation, vm.id())) {
            return round.holdUp(operation, step, Obstacles.busy(vm.id(), "the shutdown of its host"));
        }

        if (vm.replica().underWay().isPresent() && !operation.isForShutdown()) {
            return round.holdUp(operation, step, Obstacles.moving(vm.id()));
        }
        if (vm.phase() instanceof Phase.Stopped && step.isPlannedFailover() && !operation.emptiesNode()) {
            return PlannedFailoverSteps.start(round, operation, step, vm);
        }
        if (vm.phase() instanceof Phase.Stopped) {
            StepState end = operation.emptiesNode() ? StepState.DONE : StepState.CANCELLED;
            return step.ended(end, now, "it is off", Remedy.NONE, Optional.empty());
        }
        if (!(vm.phase() instanceof Phase.Placed placed)) {
            return round.holdUp(operation, step, Obstacles.moving(vm.id()));
        }
        if (vm.storageMove().isPresent() && !StorageSteps.isAsked(operation, vm)) {
            return round.holdUp(operation, step, Obstacles.movingFiles(vm.id()));
        }
        boolean isStorageOnly = StorageSteps.isMeant(step, placed.owner(), wanted);
        Optional<String> there = isStorageOnly ? Optional.empty() : isThere(operation, step, placed, wanted);
        if (there.isPresent()) {
            OperationStep arrived = operation.emptiesNode() ? step.to(placed.owner()) : step;
            return arrived.ended(StepState.DONE, now, there.get(), Remedy.NONE, Optional.empty());
        }
        if (vm.spec().isWatched()) {
            return step.ended(
                    StepState.CANCELLED, now, Obstacles.notLive(vm.spec()).why(), remedy(vm), Optional.empty());
        }
        if ((operation.isAutomatic() || operation.isRequestedDrain()) && Reports.isKeptSaved(round.view(), vm)) {
            return step.ended(
                    StepState.CANCELLED, now, "it is saved, and stays with its host", Remedy.NONE, Optional.empty());
        }
        if (step.kind() != MoveKind.LIVE && ShutdownRules.leavesToHypervisor(round, operation, vm)) {
            return RestartSteps.leave(round, step, placed.owner());
        }
        Optional<String> busy = HostActivity.awaited(round, vm.id());
        boolean isOutOfTime = ShutdownRules.isOutOfTime(round, operation, busy.isPresent());
        if (busy.isPresent() && !isOutOfTime) {
            return round.holdUp(operation, step, Obstacles.busy(vm.id(), busy.get()));
        }
        if (!Reports.isHeard(round.view(), placed.owner())) {
            return round.holdUp(operation, step, Obstacles.ownerOutOfContact(vm.id(), placed.owner()));
        }
        boolean stops = vm.desired() == DesiredState.OFF
                || (step.kind() == MoveKind.LIVE && vm.stopRequest().isPresent());
        if (stops) {
            return round.holdUp(operation, step, Obstacles.shuttingDown(vm.id()));
        }
        if (isStorageOnly) {
            return StorageSteps.start(round, operation, step, vm, placed);
        }
        if (step.isPlannedFailover()) {
            return PlannedFailoverSteps.start(round, operation, step, vm);
        }
        if (ShutdownRules.freezes(round, operation)) {
            return RestartSteps.shutDown(
                    round, operation, step, vm, placed.owner(), StepState.DONE, "it stays with its host");
        }

        if (isOutOfTime || (operation.isForShutdown() && step.kind() != MoveKind.LIVE)) {
            return ShutdownSteps.start(round, operation, step, vm, placed);
        }
        if (step.kind() == MoveKind.QUICK && operation.isRequestedDrain()) {
            return KeptSteps.savePaused(round, operation, step, vm);
        }
        return step.kind() == MoveKind.LIVE
                ? startLive(round, operation, step, vm, placed)
                : DrainStops.restart(round, operation, step, vm, placed);
    }

    /** Returns whether a VM is off the node being emptied only because that node was lost. */
    private static boolean wentDownWithNode(Operation operation, VmRecord vm) {
        return operation.emptiesNode()
                && vm.failovers().stream()
                        .anyMatch(loss -> operation.node().equals(Optional.of(loss.node()))
                                && loss.at().isAfter(operation.createdAt())
                                && !vm.phase().nodes().contains(loss.node()));
    }

    /** Returns a message if no move is needed: the VM is on its target, or off the node it had to leave. */
    private static Optional<String> isThere(
            Operation operation, OperationStep step, Phase.Placed placed, Optional<NodeId> wanted) {
        if (wanted.equals(Optional.of(placed.owner()))) {
            return Optional.of("it is there already");
        }
        Optional<NodeId> left = operation.emptiesNode() ? operation.node() : step.source();
        boolean away = (operation.emptiesNode() || wanted.isEmpty()) && !left.equals(Optional.of(placed.owner()));
        return away ? Optional.of("it is on " + placed.owner() + " already") : Optional.empty();
    }

    /** Only the host that has started a guest knows when it is ready, and a rolling update goes by that. */
    static boolean awaitsReadiness(Round round, Operation operation, VmId vm) {
        return operation.purpose() == Purpose.ROLLING_UPDATE
                && round.view().now().isBefore(operation.createdAt().plus(READINESS_WAIT))
                && round.vm(vm)
                        .flatMap(record -> StartOrder.whyNotReady(round.view(), record))
                        .isPresent();
    }

    private static OperationStep startLive(
            Round round, Operation operation, OperationStep step, VmRecord vm, Phase.Placed placed) {
        NodeId owner = placed.owner();
        boolean runs = Reports.isRunningOn(round.view(), vm.id(), owner);
        if (!runs && isAdopted(round, placed) && operation.isForShutdown() && !isArriving(round, step, owner)) {
            return ShutdownSteps.start(round, operation, step, vm, placed);
        }
        if (!runs || !isAdopted(round, placed)) {
            Obstacle obstacle = vm.has(OutsideAct.Kind.SAVED)
                    ? Obstacles.savedByOthers(vm.id())
                    : Reports.isResumable(round.view(), vm)
                            ? Obstacles.paused(vm.id())
                            : Obstacles.notReported(vm.id(), owner);
            return round.holdUp(operation, step, obstacle);
        }
        if (awaitsReadiness(round, operation, vm.id())) {
            return round.holdUp(operation, step, Obstacles.busy(vm.id(), "it to be ready after its start"));
        }
        if (operation.isAutomatic() && LostInMigration.isRecent(round.view(), vm)) {
            return LostInMigration.refuse(round, operation, step, vm, placed);
        }
        MovePlanner.Decision decision = MovePlanner.next(round, operation, step, vm, owner);
        if (MovePlanner.yieldsToPlannedFailover(round, operation, vm, decision)
                && PlannedFailoverRules.choose(round, round.hosts(), operation, vm) instanceof MovePlanner.Target) {
            return PlannedFailoverSteps.start(round, operation, step.byPlannedFailover(), vm);
        }
        if (!(decision instanceof MovePlanner.Target chosen)) {
            MovePlanner.Blocked blocked = (MovePlanner.Blocked) decision;
            return RestartSteps.hasWaitedEnough(round, operation, blocked)
                    ? ShutdownSteps.start(round, operation, step, vm, placed)
                    : round.holdUp(operation, step, blocked.obstacle());
        }
        OperationStep begun = step.begun(chosen.node(), round.view().now());
        StoragePlan storage =
                step.storage().isEmpty() ? localFiles(round.view(), vm.spec(), owner, chosen.node()) : step.storage();
        Phase.Migrating phase = new Phase.Migrating(
                owner, placed.incarnation(), chosen.node(), operation.id(), begun.attempts(), storage);
        String files = storage.isEmpty() ? "" : ", and " + storage.text();
        String text = "moves live from " + owner + " to " + chosen.node() + files + " (" + chosen.why()
                + (begun.attempts() > 1 ? ", try " + begun.attempts() : "") + ")";
        round.put(
                vm.migrating(phase).withDrainedFrom(ReturningSteps.home(round, operation, vm, owner)),
                Reason.of(Severity.INFO, EventKind.MIGRATION, vm.id(), text).in(operation.id()));
        return begun;
    }

    /** Returns where a VM's local files go. Placement has chosen a target that has a folder for them. */
    private static StoragePlan localFiles(ClusterView view, VmSpec vm, NodeId source, NodeId target) {
        if (vm.traits().localBytes() == 0) {
            return StoragePlan.NONE;
        }
        return localFolder(view, source)
                .flatMap(from -> localFolder(view, target).map(to -> from.planFor(vm, to)))
                .orElse(StoragePlan.NONE);
    }

    private static Optional<LocalFolder> localFolder(ClusterView view, NodeId node) {
        return view.node(node)
                .flatMap(NodeView::report)
                .flatMap(report -> report.abilities().host().localFolder());
    }

    /** Returns whether the retry delay is over. An impossibly long one came from a clock that was ahead. */
    private static boolean isDue(Round round, Operation operation, OperationStep step) {
        if (step.kind() != MoveKind.RESTART && ShutdownRules.isOutOfTime(round, operation, false)) {
            // The guest needs all the time that is left to stop before its host.
            return true;
        }
        Instant now = round.view().now();
        Instant latest = now.plus(round.view().settings().delayAfter(step.attempts()));
        return step.notBefore()
                .filter(notBefore -> notBefore.isAfter(now) && !notBefore.isAfter(latest))
                .isEmpty();
    }

    /** Returns whether a VM that its owner does not report as running has only just arrived. */
    private static boolean isArriving(Round round, OperationStep step, NodeId owner) {
        Instant since = step.notBefore().orElse(Instant.MIN);
        return Reports.guest(round.view(), step.vm(), owner)
                .map(guest -> guest.state() == GuestState.INCOMING || guest.state() == GuestState.ARRIVED)
                .orElse(round.view().now().isBefore(since.plus(Reports.NEXT_REPORT)));
    }

    /** Returns whether the owner's current incarnation has claimed the VM. If not, it would refuse to send it. */
    private static boolean isAdopted(Round round, Phase.Placed placed) {
        return round.node(placed.owner())
                .filter(node -> node.incarnation() == placed.incarnation())
                .isPresent();
    }

    /** Returns whether a waiting step will proceed once the current moves between reachable nodes end. */
    static boolean isQueued(Round round, Operation operation, OperationStep step) {
        Optional<VmRecord> vm = round.vm(step.vm());
        if (vm.isEmpty()
                || step.isPlannedFailover()
                || round.vms().unsettled().stream().noneMatch(other -> moves(round, other))) {
            return false;
        }
        if (!(vm.get().phase() instanceof Phase.Placed placed)) {
            return moves(round, vm.get());
        }
        NodeId owner = placed.owner();
        if (!Reports.isHeard(round.view(), owner) || !Reports.isRunningOn(round.view(), step.vm(), owner)) {
            return false;
        }
        // A restart needs no slot, but it may need the memory freed by the moves in those slots.
        return MovePlanner.next(round, operation, step.by(MoveKind.LIVE), vm.get(), owner)
                        instanceof MovePlanner.Blocked blocked
                && blocked.obstacle().kind().isQueue();
    }

    private static boolean moves(Round round, VmRecord vm) {
        return vm.phase() instanceof Phase.Migrating migrating
                && migrating.nodes().stream().allMatch(node -> Reports.isHeard(round.view(), node));
    }

    private static Remedy remedy(VmRecord vm) {
        return Remedy.of(ActionKind.SHOW_VM, vm.id());
    }
}
