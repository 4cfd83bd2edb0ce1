package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.LeavingSteps;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacles;
import io.drover.model.remedy.ActionKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.update.Immovable;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drives operations from acceptance to completion. */
public final class Operations {

    /** A rolling update's deadline is hours away, which is too long to wait for a VM that no host takes. */
    private static final Duration UPDATE_IDLE_LIMIT = Duration.ofMinutes(5);
    /** A host that has just booted needs this long to report its replicas. */
    private static final Duration PLANNED_FAILOVER_IDLE_LIMIT = Duration.ofMinutes(1);

    private Operations() {}

    /** Advances the operations that do not empty a node, in request order. */
    public static void advanceOthers(Round round) {
        round.running().stream()
                .filter(operation -> !operation.emptiesNode() && operation.purpose() != Purpose.CLUSTER_STOP)
                .forEach(operation -> advance(round, operation));
    }

    /**
     * Advances the drains and evacuations. Where they compete for slots and links, the highest waiting priority goes
     * first, and then the node with the most memory left to move, because it would finish last.
     */
    public static void advanceLeaving(Round round) {
        round.running().stream()
                .filter(Operation::emptiesNode)
                .map(operation -> Map.entry(operation, left(round, operation)))
                .sorted(Map.Entry.comparingByValue(
                        Comparator.comparing(Left::priority).thenComparingLong(left -> -left.memory)))
                .toList()
                .forEach(each -> advance(round, each.getKey()));
    }

    private record Left(Priority priority, long memory) {}

    private static Left left(Round round, Operation operation) {
        List<VmSpec> vms = round.vms().placedOn(operation.node().orElseThrow()).stream()
                .map(VmRecord::spec)
                .toList();
        return new Left(
                vms.stream()
                        .map(VmSpec::priority)
                        .min(Comparator.naturalOrder())
                        .orElse(Priority.NO_AUTO_START),
                vms.stream().mapToLong(VmSpec::memory).sum());
    }

    private static void advance(Round round, Operation operation) {
        Operation current = operation;
        if (current.emptiesNode() && !current.cancelRequested()) {
            current = LeavingSteps.withLeavingVms(round, current);
        }
        Optional<VmId> justSaved = operation.purpose() == Purpose.ROLLING_UPDATE
                        && ShutdownRules.overriding(round, operation).isEmpty()
                ? KeptSteps.settleOutsideActs(round, operation)
                : Optional.empty();
        current = current.mapSteps(step -> settle(round, operation, SlowShutdowns.extend(round, operation, step)));
        current = RoleSteps.advance(round, KeptRoles.advance(round, current));
        if (current.isPastDeadline(round.view().now())) {
            current = current.mapSteps(
                    step -> giveUp(round, step, "the deadline passed", OperationResults.LONGER_DEADLINE));
        } else if (current.cancelRequested()) {
            current = cancelWaiting(round, current);
        } else {
            current = begin(round, current);
            if (isStuck(round, current)) {
                current = giveUpStuck(round, current);
            }
            current = KeptSteps.begin(round, current);
        }
        if (justSaved.isPresent()) {
            round.put(current.withMessage("waiting for " + justSaved.get() + ", which a backup may have saved"));
        } else {
            finish(round, current.withMessage(""));
        }
    }

    private static OperationStep settle(Round round, Operation operation, OperationStep step) {
        if (!step.state().isFinal() && round.view().isUnreadable(step.vm())) {
            // The VM has not been removed, but this coordinator cannot tell what happens to it.
            return step.ended(
                    StepState.FAILED,
                    round.view().now(),
                    ClusterView.TOO_OLD,
                    Remedy.of(ActionKind.SHOW_STATUS),
                    Optional.empty());
        }
        return switch (operation.kind()) {
            case DRAIN, EVACUATE, RESUME, MIGRATE -> MoveSteps.settle(round, operation, step);
            case START ->
                operation.isRestart()
                        ? PowerSteps.settleRestart(round, operation, step)
                        : operation.isResume()
                                ? PowerSteps.settleResume(round, operation, step)
                                : PowerSteps.settleStart(round, step);
            case STOP ->
                operation.purpose() == Purpose.PREEMPTION && isToRun(round, step)
                        ? PowerSteps.settlePreemption(round, operation, step)
                        : PowerSteps.settleStop(round, step);
            case REPLICA_FAILOVER -> ReplicaFailoverSteps.settle(round, operation, step);
            case REPLICA_TEST -> ReplicaTestSteps.settle(round, operation, step);
        };
    }

    private static boolean isToRun(Round round, OperationStep step) {
        return round.vm(step.vm())
                .filter(vm -> vm.desired() == DesiredState.RUNNING)
                .isPresent();
    }

    private static Operation begin(Round round, Operation operation) {
        return switch (operation.kind()) {
            case DRAIN, EVACUATE, RESUME, MIGRATE -> MoveSteps.start(round, operation);
            case START, STOP -> operation;
            case REPLICA_FAILOVER -> operation.mapSteps(step -> ReplicaFailoverSteps.begin(round, operation, step));
            case REPLICA_TEST -> ReplicaTestSteps.begin(round, operation);
        };
    }

    /** Returns whether nothing has been running or able to start for long enough to give up. */
    private static boolean isStuck(Round round, Operation operation) {
        boolean waitsForDeadline =
                operation.deadline().isPresent() && operation.policy().immovable() == Immovable.FAIL;
        if ((waitsForDeadline && operation.purpose() != Purpose.ROLLING_UPDATE)
                || operation.kind() == OperationKind.START
                || operation.kind() == OperationKind.REPLICA_FAILOVER) {
            return false;
        }
        List<OperationStep> open = operation.steps().stream()
                .filter(step -> !step.state().isFinal() && !DrainStops.isHeld(round, operation, step))
                .toList();
        boolean idle = open.stream().noneMatch(step -> step.state() == StepState.RUNNING);
        List<OperationStep> waiting =
                open.stream().filter(step -> step.state() == StepState.WAITING).toList();
        if (!idle || waiting.isEmpty()) {
            return false;
        }
        Instant moved = operation.steps().stream()
                .flatMap(step -> Stream.of(step.startedAt(), step.finishedAt(), step.notBefore(), step.shuttingDownAt())
                        .flatMap(Optional::stream))
                .reduce(operation.createdAt(), TimeOrder::later);
        Instant since = TimeOrder.later(moved, round.view().since());
        Duration limit = operation.kind() == OperationKind.STOP
                ? round.view().settings().shutdownTimeout().plus(Operation.IDLE_LIMIT)
                : waitsForDeadline ? UPDATE_IDLE_LIMIT : idleLimit(waiting);
        return Duration.between(since, round.view().now()).compareTo(limit) >= 0
                && waiting.stream().noneMatch(step -> goesOn(round, operation, step));
    }

    private static Duration idleLimit(List<OperationStep> waiting) {
        return waiting.stream().anyMatch(OperationStep::isPlannedFailover)
                ? PLANNED_FAILOVER_IDLE_LIMIT
                : Operation.IDLE_LIMIT;
    }

    /** Returns whether a step is waiting for something that ends by itself: other moves, a backup, or the VM's stop. */
    private static boolean goesOn(Round round, Operation operation, OperationStep step) {
        if (operation.kind() == OperationKind.STOP || operation.kind() == OperationKind.REPLICA_TEST) {
            return false;
        }
        boolean stops = round.running().stream()
                .anyMatch(other ->
                        other.kind() == OperationKind.STOP && other.vm().equals(Optional.of(step.vm())));
        boolean failsOver = round.vm(step.vm())
                .flatMap(vm -> vm.replica().underWay())
                .flatMap(planned -> round.operation(planned.operation()))
                .filter(other -> !other.state().isFinal())
                .isPresent();
        return stops
                || failsOver
                || ShutdownRules.isOverridden(round, operation, step.vm())
                || HostActivity.awaited(round, step.vm()).isPresent()
                || MovePlanner.isRoomComing(round, step.vm())
                || MoveSteps.awaitsReadiness(round, operation, step.vm())
                || MoveSteps.isQueued(round, operation, step);
    }

    /** The steps that only wait for the stuck ones learn in the next round what becomes of them. */
    private static Operation giveUpStuck(Round round, Operation operation) {
        return operation.mapSteps(step -> DrainStops.isHeld(round, operation, step)
                ? step
                : giveUp(round, step, "", Remedy.of(ActionKind.SHOW_OPERATION, operation.id())));
    }

    /** Fails a waiting step with its wait reason. Cancels a running step and waits for it. */
    private static OperationStep giveUp(Round round, OperationStep step, String why, Remedy remedy) {
        if (step.state() == StepState.WAITING) {
            return step.ended(
                    StepState.FAILED,
                    round.view().now(),
                    joined(why, step.message()),
                    step.remedy().isEmpty() ? remedy : step.remedy(),
                    Optional.empty());
        }
        return cancelled(round, step, StepState.FAILED, why);
    }

    private static Operation cancelWaiting(Round round, Operation operation) {
        return operation.mapSteps(step -> {
            if (step.state() == StepState.WAITING) {
                return step.ended(
                        StepState.CANCELLED, round.view().now(), "not started", Remedy.NONE, Optional.empty());
            }
            return cancelled(round, step, StepState.CANCELLED, "");
        });
    }

    /** Cancels a running step and waits for it to end, unless one of its nodes is out of contact. */
    private static OperationStep cancelled(Round round, OperationStep step, StepState end, String why) {
        if (step.state() != StepState.RUNNING) {
            return step;
        }
        Optional<NodeId> silent = NodeStates.isSettling(round.view())
                ? Optional.empty()
                : round.vm(step.vm()).stream()
                        .flatMap(vm -> vm.phase().nodes().stream())
                        .filter(node -> !Reports.isHeard(round.view(), node))
                        .min(NodeId::compareTo);
        if (silent.isEmpty()) {
            return step.cancelling();
        }
        String text = silent.get() + " is unresponsive, so it is unknown whether the VM is still moving";
        return step.cancelling()
                .ended(
                        end,
                        round.view().now(),
                        joined(why, text),
                        Remedy.of(ActionKind.SHOW_NODE, silent.get()),
                        Optional.empty());
    }

    private static String joined(String... texts) {
        return Stream.of(texts).filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
    }

    /**
     * Returns the VMs that are or may be on a node but cannot be moved because their records are unreadable. A VM that
     * is off counts too: it may start again once its record is readable.
     */
    private static List<VmId> unreadable(ClusterView view, NodeId node) {
        Optional<NodeView> known =
                view.node(node).filter(found -> found.report().isPresent());
        return view.unreadableVms().stream()
                .filter(vm -> known.isEmpty()
                        || (known.get().guest(vm).isPresent()
                                && Reports.runsOn(view, vm, Optional.of(node)).isEmpty()))
                .toList();
    }

    private static void finish(Round round, Operation operation) {
        boolean open =
                operation.shownSteps().stream().anyMatch(step -> !step.state().isFinal());
        List<VmId> onTheirWay = operation.emptiesNode() ? onTheirWay(round, operation) : List.of();
        boolean waits = !operation.cancelRequested()
                && !operation.isPastDeadline(round.view().now());
        WindowsDrains.Progress windows = WindowsDrains.progress(round.view(), operation);
        if (open || (waits && (!onTheirWay.isEmpty() || windows instanceof WindowsDrains.Progress.Pending))) {
            round.put(operation);
            return;
        }
        Map<String, List<VmId>> staying = new LinkedHashMap<>();
        staying.put("the deadline passed while it was moving", onTheirWay);
        if (operation.emptiesNode()) {
            NodeId node = operation.node().orElseThrow();
            staying.put(
                    ClusterView.TOO_OLD,
                    unreadable(round.view(), node).stream()
                            .filter(vm -> !hasFailedFor(operation, vm))
                            .toList());
            if (operation.mindsOthers()) {
                staying.putAll(Obstacles.vmsByReason(OtherVms.left(round.view(), node)));
            }
        }
        Instant now = round.view().now();
        Operation result = OperationResults.of(operation, staying, windows, now);
        Optional<String> warning = SlowShutdowns.warning(round, operation);
        Operation ended = result.ended(result.state(), now, joined(result.message(), warning.orElse("")));
        Severity severity =
                ended.state() == OperationState.FAILED || warning.isPresent() ? Severity.WARNING : Severity.INFO;
        round.put(
                ended,
                Reason.of(
                                severity,
                                endOf(ended.kind()),
                                subject(ended),
                                (ended.isRestart() ? "restart" : ended.kind().text()) + " "
                                        + ended.state().name().toLowerCase(java.util.Locale.ROOT) + ": "
                                        + ended.message())
                        .in(ended.id())
                        .by(ended.actor()));
    }

    private static boolean hasFailedFor(Operation operation, VmId vm) {
        return operation
                .step(vm)
                .filter(step -> step.state() == StepState.FAILED)
                .isPresent();
    }

    /** Returns the VMs assigned to, arriving at or leaving the node. A drain stays open until they settle. */
    private static List<VmId> onTheirWay(Round round, Operation operation) {
        NodeId node = operation.node().orElseThrow();
        // A failed step has reported its planned failover already, and one whose other host is lost may last for ever.
        Stream<VmRecord> failingOver = PlannedFailovers.needing(round.view(), round.vms(), node).stream()
                .filter(vm -> !hasFailedFor(operation, vm.id()))
                .filter(vm -> vm.phase()
                        .node()
                        .filter(host -> Reports.isHeard(round.view(), host))
                        .isPresent());
        return Stream.concat(round.vms().on(node).stream().filter(vm -> isOnItsWay(vm, node, operation)), failingOver)
                .map(VmRecord::id)
                .distinct()
                .toList();
    }

    private static boolean isOnItsWay(VmRecord vm, NodeId node, Operation operation) {
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return migrating.nodes().contains(node) && !migrating.operation().equals(operation.id());
        }
        return vm.phase() instanceof Phase.Assigned assigned && assigned.owner().equals(node);
    }

    /**
     * Writes the outcome of finished drains to the node records. The node and the operation are stored separately; if
     * either write is lost, the next round repeats it.
     */
    public static void closeDrains(Round round) {
        for (NodeId id : round.view().nodes().keySet()) {
            NodeRecord node = round.node(id).orElseThrow();
            Optional<Operation> drain = node.drainOperation().flatMap(round::operation);
            boolean under = drain.filter(known -> !known.state().isFinal()).isPresent();
            if (node.drainStatus() == DrainStatus.IN_PROGRESS && !under) {
                round.put(
                        node.withDrainStatus(drain.map(Operations::drainStatus).orElse(DrainStatus.FAILED)));
            }
        }
    }

    private static DrainStatus drainStatus(Operation ended) {
        return switch (ended.state()) {
            case COMPLETED -> DrainStatus.COMPLETED;
            case CANCELLED -> DrainStatus.NOT_INITIATED;
            case FAILED, RUNNING -> DrainStatus.FAILED;
        };
    }

    private static EventKind endOf(OperationKind kind) {
        return switch (kind) {
            case DRAIN -> EventKind.DRAIN_ENDED;
            case RESUME -> EventKind.DRAIN;
            case EVACUATE -> EventKind.EVACUATION_ENDED;
            case MIGRATE -> EventKind.MIGRATION;
            case START, STOP -> EventKind.VM;
            case REPLICA_FAILOVER, REPLICA_TEST -> EventKind.OPERATION;
        };
    }

    private static Object subject(Operation operation) {
        return operation
                .node()
                .<Object>map(node -> node)
                .or(() -> operation.vm())
                .orElse(operation.id());
    }
}
