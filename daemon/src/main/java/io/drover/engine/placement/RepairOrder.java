package io.drover.engine.placement;

import io.drover.engine.placement.Repair.Piece;
import io.drover.engine.placement.Repair.Step;
import io.drover.engine.placement.RepairUnit.Option;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.settings.AffinityRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Orders moves so that each has the memory it needs and no VM meets one it must be kept apart from. Single use. */
final class RepairOrder {
    private final Map<NodeId, Long> free = new HashMap<>();
    private final Map<VmId, NodeId> at = new HashMap<>();
    private final Affinity affinity;

    private record UnitMove(List<Piece> members, Host target) {}

    RepairOrder(List<Host> hosts, Affinity affinity) {
        this.affinity = affinity;
        hosts.forEach(host -> free.put(host.id(), host.memoryFree()));
    }

    /** Returns the steps in such an order, or empty if there is none. */
    Optional<List<Step>> of(List<RepairUnit> units, Option[] chosen) {
        List<UnitMove> waiting = new ArrayList<>();
        for (int i = 0; i < units.size(); i++) {
            for (Piece member : units.get(i).members()) {
                member.at().ifPresent(node -> at.put(member.vm().id(), node));
            }
            if (chosen[i].target().isPresent()) {
                Option option = chosen[i];
                List<Piece> movers = units.get(i).members().stream()
                        .filter(member -> member.at().isPresent()
                                && !option.placeOf(member).equals(member.at()))
                        .toList();
                waiting.add(new UnitMove(movers, option.target().get()));
            }
        }
        List<Step> steps = new ArrayList<>();
        boolean hasProgressed = true;
        while (hasProgressed && !waiting.isEmpty()) {
            hasProgressed = false;
            for (Iterator<UnitMove> left = waiting.iterator(); left.hasNext(); ) {
                UnitMove next = left.next();
                Optional<List<PlanChecker.Move>> moves = tryMoves(next.members(), next.target());
                if (moves.isPresent()) {
                    left.remove();
                    hasProgressed = true;
                    if (!moves.get().isEmpty()) {
                        steps.add(new Step(moves.get(), next.target().id()));
                    }
                }
            }
        }
        return waiting.isEmpty() && allStart(units, chosen) ? Optional.of(steps) : Optional.empty();
    }

    /** Applies all of a unit's moves, or none if any is impossible now. */
    private Optional<List<PlanChecker.Move>> tryMoves(List<Piece> movers, Host target) {
        List<PlanChecker.Move> moves = new ArrayList<>();
        long needed = 0;
        for (Piece member : movers) {
            boolean near = affinity.apartFrom(member.vm().id()).keySet().stream()
                    .anyMatch(other -> isTooNear(member.vm().id(), target.id(), other)
                            || moves.stream().anyMatch(move -> move.vm().id().equals(other)));
            needed += member.vm().memory();
            if (near || free.getOrDefault(target.id(), 0L) < needed) {
                return Optional.empty();
            }
            moves.add(new PlanChecker.Move(member.vm(), member.at().orElseThrow(), target.id()));
        }
        for (PlanChecker.Move move : moves) {
            long memory = move.vm().memory();
            free.merge(move.target(), -memory, Long::sum);
            free.computeIfPresent(move.source(), (node, bytes) -> bytes + memory);
            at.put(move.vm().id(), move.target());
        }
        return Optional.of(moves);
    }

    private boolean isTooNear(VmId vm, NodeId target, VmId other) {
        NodeId there = at.get(other);
        return there != null
                && affinity.broken(vm, target, other, there).equals(Optional.of(AffinityRule.Kind.SEPARATE));
    }

    /** Whether the waiting VMs fit after all moves. */
    private boolean allStart(List<RepairUnit> units, Option[] chosen) {
        for (int i = 0; i < units.size(); i++) {
            for (Piece member : units.get(i).members()) {
                boolean starts =
                        member.at().isEmpty() && chosen[i].placeOf(member).isPresent();
                if (starts
                        && free.merge(
                                        chosen[i].target().get().id(),
                                        -member.vm().memory(),
                                        Long::sum)
                                < 0) {
                    return false;
                }
            }
        }
        return true;
    }
}
