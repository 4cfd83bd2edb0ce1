package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.CheckedPlan;
import io.drover.engine.coordinator.scheduling.targets.Plan;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Balancer;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.BalanceMode;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Plans a balance of memory use and {@link HotSpots}, and begins one by itself if {@code placement.balance} is automatic. Three things keep
 * VMs from going back and forth: it begins only far above the difference at which it ends, only after a quiet time, and
 * it moves a VM at most once a day.
 */
public final class BalancePlanner {
    /** The difference between two hosts' shares of memory in use at which a balance begins by itself. */
    private static final double TRIGGER = 0.25;

    /** How long no operation must have run. */
    private static final Duration QUIET = Duration.ofMinutes(10);

    private static final Duration REST = Duration.ofDays(1);

    private BalancePlanner() {}

    /** Whether a balance may begin now. A plan takes long in a large cluster, so only at the start of a minute. */
    public static boolean mayBegin(ClusterView view) {
        return view.settings().placement().balance() == BalanceMode.AUTOMATIC
                && view.now().getEpochSecond() % 60 < 3;
    }

    /** Begins a balance if one is due. */
    public static void advance(Round round) {
        ClusterView view = round.view();
        Instant quietSince = view.now().minus(QUIET);
        boolean isDue = mayBegin(view)
                && round.isEnabled()
                && view.since().isBefore(quietSince)
                && round.vms().unsettled().stream().allMatch(vm -> vm.phase() instanceof Phase.Stopped)
                && round.operations().stream()
                        .allMatch(operation -> operation
                                .finishedAt()
                                .filter(quietSince::isAfter)
                                .isPresent());
        if (!isDue) {
            return;
        }
        Balancer balancer = balancer(round, OperationHistory.movedAutomatically(round, REST));
        Plan plan = balancer.gap() > TRIGGER || balancer.hasMoves() ? plan(round, balancer, false) : Plan.EMPTY;
        if (!plan.moves().isEmpty()) {
            begin(round, plan, Purpose.PLACEMENT, Operation.SELF, plan.notes().get(0), "");
        }
    }

    /** Returns the moves of a balance that is asked for, checked, with a note on what they achieve. */
    public static Plan plan(Round round) {
        return plan(round, balancer(round, Set.of()), true);
    }

    /** Returns a balancer that has the moves off the hot spots already. */
    private static Balancer balancer(Round round, Set<VmId> resting) {
        Function<NodeId, List<VmSpec>> movable = node -> round.vms().placedOn(node).stream()
                .filter(vm -> !resting.contains(vm.id()) && AutoMoves.isSteady(round, vm))
                .map(VmRecord::spec)
                .toList();
        Balancer balancer = new Balancer(
                round.hosts(),
                round.affinity(),
                movable,
                moves -> HotSpots.allows(round.view(), moves) && SpareCapacity.allows(round, moves));
        HotSpots.relieve(round.view(), balancer, movable);
        return balancer;
    }

    /** Stores the operation that carries out a plan. */
    public static Operation begin(
            Round round, Plan plan, Purpose purpose, String actor, String reason, String requestId) {
        Operation operation = Operation.begun(
                        round.nextOperation(),
                        OperationKind.MIGRATE,
                        purpose,
                        round.view().now())
                .actor(actor)
                .reason(reason)
                .requestId(requestId)
                .steps(steps(plan))
                .build();
        String text = "is being balanced, moves: " + plan.moves().size() + (reason.isBlank() ? "" : ": " + reason);
        round.put(
                operation,
                Reason.of(Severity.INFO, EventKind.OPERATION, Reason.CLUSTER, text)
                        .in(operation.id())
                        .by(actor));
        return operation;
    }

    private static Plan plan(Round round, Balancer balancer, boolean grantsWishes) {
        String before = "the nodes that take VMs use " + balancer.range() + " of their memory";
        if (grantsWishes) {
            balancer.grantWishes();
        }
        List<Plan.Move> moves = balancer.plan().stream()
                .map(shift -> new Plan.Move(
                        shift.move().vm().id(),
                        MoveKind.LIVE,
                        shift.move().source(),
                        shift.move().target(),
                        shift.move().vm().memory(),
                        shift.why()))
                .toList();
        String after = moves.isEmpty() ? "" : ", and " + balancer.range() + " after the moves";
        return CheckedPlan.of(round, moves, List.of())
                .withNotes(List.of(before + after + "; " + verdict(balancer, moves.size())));
    }

    private static String verdict(Balancer balancer, int moves) {
        if (balancer.isEven()) {
            return "a difference of up to " + Math.round(Balancer.TOLERANCE * 100)
                    + " percentage points is not worth a move";
        }
        return moves == Balancer.MOVES_MAX
                ? "for more than " + moves + " moves, balance again"
                : "the other VMs would not improve the balance, cannot be live migrated now, or are"
                        + " limited by placement constraints or spare capacity";
    }

    /** Returns the steps of a plan, each with its target. */
    private static List<OperationStep> steps(Plan plan) {
        return plan.moves().stream()
                .map(move -> OperationStep.queued(move.vm(), move.kind(), Optional.of(move.source()))
                        .to(move.target()))
                .toList();
    }
}
