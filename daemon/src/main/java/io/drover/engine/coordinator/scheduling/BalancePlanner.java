package io.drover.engine.coordinator.scheduling;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.Balancer;
import io.drover.model.MoveKind;
import io.drover.model.OperationStep;
import io.drover.model.VmRecord;
import java.util.List;
import java.util.Optional;

/** Plans a balance of memory use. */
public final class BalancePlanner {
    private BalancePlanner() {}

    /** Returns the moves, checked, with a note on what they achieve. */
    public static Plan plan(Round round) {
        Balancer balancer = new Balancer(
                round.hosts(),
                round.affinity(),
                node -> round.vms().placedOn(node).stream()
                        .filter(vm -> AutoMoves.isSteady(round, vm))
                        .map(VmRecord::spec)
                        .toList());
        String before = "the nodes that take VMs use " + balancer.range() + " of their memory";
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
            return "a difference of up to " + Math.round(Balancer.TOLERANCE * 100) + " points is not worth a move";
        }
        return moves == Balancer.MOVES_MAX
                ? "for more than " + moves + " moves, balance again"
                : "the other VMs would not narrow that, cannot move live now, or are bound by owners and rules";
    }

    /** Returns the steps of a plan, each with its target. */
    public static List<OperationStep> steps(Plan plan) {
        return plan.moves().stream()
                .map(move -> OperationStep.waiting(
                                move.vm(), move.kind(), Optional.of(move.source()), Operations.ITS_TURN)
                        .to(move.target()))
                .toList();
    }
}
