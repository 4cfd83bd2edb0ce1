package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.operations.LostInMigration;
import io.drover.engine.coordinator.scheduling.targets.CheckedPlan;
import io.drover.engine.coordinator.scheduling.targets.MovePlanner;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverRules;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.BackOff;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Automatic moves. Each is its own operation; only a few run at once, and failures back off. */
public final class AutoMoves {
    /** How long automatic moves pause after one fails. Doubles with each further failure. */
    static final Duration REST = Duration.ofMinutes(1);

    /** The maximum backoff. */
    static final Duration LONGEST_REST = Duration.ofHours(1);

    /** How long automatic moves of a VM avoid a node that it could not be moved to. */
    private static final Duration BARRED = Duration.ofMinutes(10);

    private AutoMoves() {}

    /**
     * Starts moving VMs to one node, if migration slots are free.
     *
     * @param moves in the order to try them
     * @param why the reason, as a sentence fragment
     */
    static void begin(Round round, List<PlanChecker.Move> moves, EventKind event, String why) {
        NodeId target = moves.get(0).target();
        boolean room = hasSlot(round, target) && moves.stream().anyMatch(move -> hasSlot(round, move.source()));
        if (!room
                || waiting(round) + round.migrations()
                        >= round.view().settings().migrationsPerCluster()) {
            return;
        }
        if (!CheckedPlan.vetoes(round, round.hosts(), moves).isEmpty()) {
            return;
        }
        List<OperationStep> steps = moves.stream()
                .map(move -> OperationStep.queued(move.vm().id(), MoveKind.LIVE, Optional.of(move.source())))
                .toList();
        VmId first = moves.get(0).vm().id();
        Operation operation = operation(round, first, target, steps, why);
        steps.forEach(step -> round.plan(step.vm(), target));
        round.put(
                operation,
                Reason.of(Severity.INFO, event, first, "will move to " + target + with(moves) + ": " + why)
                        .in(operation.id()));
    }

    /** Starts moving a VM to its replica's host, if nothing is in the way. */
    static void beginPlannedFailover(Round round, VmRecord vm, NodeId target, EventKind event, String why) {
        OperationStep step = OperationStep.queued(
                        vm.id(), MoveKind.RESTART, vm.phase().node())
                .byPlannedFailover();
        Operation operation = operation(round, vm.id(), target, List.of(step), why);
        if (PlannedFailoverRules.choose(round, round.hosts(), operation, vm) instanceof MovePlanner.Target) {
            round.plan(vm.id(), target);
            round.put(
                    operation,
                    Reason.of(Severity.INFO, event, vm.id(), "will restart on " + target + " from its replica: " + why)
                            .in(operation.id()));
        }
    }

    private static String with(List<PlanChecker.Move> moves) {
        return moves.size() == 1
                ? ""
                : " together with "
                        + moves.stream()
                                .skip(1)
                                .map(move -> move.vm().id().value())
                                .collect(Collectors.joining(", "));
    }

    private static boolean hasSlot(Round round, NodeId node) {
        long planned = round.running().stream()
                .filter(Operation::isForPlacement)
                .flatMap(operation -> operation.steps().stream()
                        .filter(step -> step.state() == StepState.WAITING)
                        .filter(step -> step.source().equals(Optional.of(node))
                                || operation.target().equals(Optional.of(node))))
                .count();
        return round.migrationsOf(node) + planned < round.view().settings().migrationsPerNode();
    }

    /** Counts the steps of automatic moves that have not begun. */
    private static long waiting(Round round) {
        return round.running().stream()
                .filter(Operation::isForPlacement)
                .flatMap(operation -> operation.steps().stream())
                .filter(step -> step.state() == StepState.WAITING)
                .count();
    }

    private static Operation operation(Round round, VmId vm, NodeId target, List<OperationStep> steps, String why) {
        return Operation.begun(
                        round.nextOperation(),
                        OperationKind.MIGRATE,
                        Purpose.PLACEMENT,
                        round.view().now())
                .vm(vm)
                .reason(why)
                .target(target)
                .steps(steps)
                .build();
    }

    /** Returns whether any of the VMs is backing off after a failed automatic move. */
    public static boolean rest(Round round, Collection<VmId> vms) {
        List<Operation> tries = round.operations().stream()
                .filter(operation ->
                        operation.isForPlacement() && operation.finishedAt().isPresent())
                .filter(operation -> operation.steps().stream().anyMatch(step -> vms.contains(step.vm())))
                .sorted(Comparator.comparing(
                                (Operation operation) -> operation.finishedAt().orElseThrow())
                        .reversed())
                .toList();
        int failed = 0;
        while (failed < tries.size() && tries.get(failed).state() != OperationState.COMPLETED) {
            failed++;
        }
        if (failed == 0) {
            return false;
        }
        Duration length = new BackOff(REST, LONGEST_REST).after(failed);
        Instant last = tries.get(0).finishedAt().orElseThrow();
        return Duration.between(last, round.view().now()).compareTo(length) < 0;
    }

    /** Returns whether a VM can migrate live now: it is running, reported, and not part of an operation. */
    static boolean isSteady(Round round, VmRecord vm) {
        return vm.spec().movesLive() && !LostInMigration.isRecent(round.view(), vm) && isUndisturbed(round, vm);
    }

    /** Returns whether a VM is running, reported, and not part of an operation. */
    static boolean isUndisturbed(Round round, VmRecord vm) {
        return vm.phase() instanceof Phase.Placed placed
                && vm.desired() == io.drover.model.vm.DesiredState.RUNNING
                && vm.stopRequest().isEmpty()
                && !vm.failed()
                && vm.outsideAct().isEmpty()
                && vm.replica().underWay().isEmpty()
                && Reports.guest(round.view(), vm.id(), placed.owner())
                        .filter(guest -> !guest.awaited().isWaiting())
                        .isPresent()
                && Reports.isHeard(round.view(), placed.owner())
                && Reports.isRunningOn(round.view(), vm.id(), placed.owner())
                && round.node(placed.owner())
                        .filter(node -> node.incarnation() == placed.incarnation())
                        .isPresent()
                && round.operationOn(vm.id()).isEmpty();
    }

    /** Returns the nodes that a VM recently could not be moved to. */
    static Set<NodeId> barred(Round round, VmRecord vm) {
        Set<NodeId> barred = new HashSet<>();
        vm.lastMigration()
                .filter(last -> last.outcome() == MigrationResult.Outcome.FAILED && !last.retryable())
                .ifPresent(last -> barred.add(last.target()));
        Instant since = round.view().now().minus(BARRED);
        round.operations().stream()
                .filter(operation ->
                        operation.finishedAt().filter(since::isBefore).isPresent())
                .flatMap(operation -> operation.step(vm.id()).stream())
                .forEach(step -> barred.addAll(step.refusedBy()));
        return barred;
    }

    /** Returns the VMs that automatic moves have lately taken or failed to take. Leaving them alone rules out loops. */
    static Set<VmId> recentlyHandled(Round round) {
        return OperationHistory.movedAutomatically(round, BARRED);
    }
}
