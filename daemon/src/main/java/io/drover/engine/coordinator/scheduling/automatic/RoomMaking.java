package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.OperationHistory;
import io.drover.engine.coordinator.round.Round;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Planner;
import io.drover.engine.placement.Solution;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.operation.Operation;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Moves running VMs aside for those that fit nowhere. */
public final class RoomMaking {
    /** About 2 ms, because a full cluster repeats the plan in every round. See {@link Planner}. */
    private static final long EFFORT = 200_000;

    private static final int CHOICES_TRIED = 4;

    private RoomMaking() {}

    /** Plans places for the demands, with the moves of running VMs that this takes. */
    public static Solution plan(Round round, List<Host> hosts, List<Demand> demands) {
        Set<VmId> resting = new HashSet<>(AutoMoves.recentlyHandled(round));
        demands.forEach(demand -> resting.add(demand.first().id()));
        Function<NodeId, List<VmSpec>> movable = node -> round.vms().placedOn(node).stream()
                .filter(vm -> round.isEnabled() && !resting.contains(vm.id()) && AutoMoves.isSteady(round, vm))
                .map(VmRecord::spec)
                .toList();
        return new Planner(hosts, round.affinity(), movable, EFFORT).plan(demands);
    }

    /** A move that has to wait for an earlier one is vetoed here, and planned again in a later round. */
    static void begin(Round round, Solution plan) {
        plan.shifts().forEach(shift -> AutoMoves.begin(round, List.of(shift.move()), EventKind.MIGRATION, shift.why()));
    }

    /**
     * Moves other VMs aside for running VMs that have to leave their nodes. The caller then moves those.
     *
     * @param choices lists of moves, of each of which one is needed; the first that can be helped is
     */
    static void clearWayFor(Round round, List<List<Demand>> choices) {
        // Nothing reserves the room, so the last moves must have ended and be in the reports.
        if (choices.isEmpty()
                || !OperationHistory.movedAutomatically(round, Operation.IDLE_LIMIT)
                        .isEmpty()) {
            return;
        }
        List<Host> hosts = round.hosts();
        List<Demand> demands = choices.stream()
                .flatMap(some -> some.stream()
                        .limit(CHOICES_TRIED)
                        .filter(demand ->
                                plan(round, hosts, List.of(demand)).left().isEmpty())
                        .findFirst()
                        .stream())
                .toList();
        if (!demands.isEmpty()) {
            begin(round, plan(round, hosts, demands));
        }
    }
}
