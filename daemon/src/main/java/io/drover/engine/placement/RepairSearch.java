package io.drover.engine.placement;

import io.drover.engine.placement.Repair.Answer;
import io.drover.engine.placement.Repair.Piece;
import io.drover.engine.placement.Repair.Step;
import io.drover.engine.placement.RepairUnit.Option;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Searches for the best combination of the units' options: fewest violations, then fewest moves, then preferred owners.
 * It allows no violations at first, then one, and so on, which prunes hopeless branches early. Single use.
 */
final class RepairSearch {
    /** The most combinations examined for each violation count. */
    static final int COMBINATIONS_MAX = 20_000;

    private final List<Host> hosts;
    private final List<RepairUnit> units;
    private final Affinity affinity;
    private final int[] leastAhead;
    private final Option[] chosen;

    private int wrongAllowed;
    private int looked;
    private long bestCost;
    private List<Step> best = List.of();

    RepairSearch(List<Host> hosts, List<RepairUnit> units, Affinity affinity) {
        this.hosts = hosts;
        this.units = units.stream()
                .sorted(java.util.Comparator.comparingInt(unit -> unit.options().size()))
                .toList();
        this.affinity = affinity;
        this.chosen = new Option[units.size()];
        this.leastAhead = new int[units.size() + 1];
        for (int i = units.size() - 1; i >= 0; i--) {
            int least = this.units.get(i).options().stream()
                    .mapToInt(Option::wrong)
                    .min()
                    .orElse(0);
            leastAhead[i] = leastAhead[i + 1] + least;
        }
    }

    Answer run() {
        int before = wrongNow();
        for (wrongAllowed = leastAhead[0]; wrongAllowed < before; wrongAllowed++) {
            looked = 0;
            bestCost = Long.MAX_VALUE;
            choose(0, 0, 0);
            boolean complete = looked <= COMBINATIONS_MAX;
            if (bestCost < Long.MAX_VALUE && (complete || helpsAtOnce(before))) {
                return new Answer(best, before, wrongAllowed);
            }
        }
        return new Answer(List.of(), before, before);
    }

    /** Counts the violations if no VM moves. */
    int wrongNow() {
        int wrong = 0;
        for (int i = 0; i < units.size(); i++) {
            chosen[i] = units.get(i).options().get(0);
            wrong += chosen[i].wrong() + pairsBefore(i);
        }
        return wrong;
    }

    private int pairsBefore(int index) {
        int found = 0;
        for (int i = 0; i < index; i++) {
            found += RepairUnit.pairs(units.get(i), chosen[i], units.get(index), chosen[index], affinity);
        }
        return found;
    }

    private void choose(int index, int wrong, long cost) {
        if (wrong + leastAhead[index] > wrongAllowed || cost >= bestCost || ++looked > COMBINATIONS_MAX) {
            return;
        }
        if (index == units.size()) {
            new RepairOrder(hosts, affinity).of(units, chosen).ifPresent(steps -> {
                best = steps;
                bestCost = cost;
            });
            return;
        }
        for (Option option : units.get(index).options()) {
            chosen[index] = option;
            choose(index + 1, wrong + option.wrong() + pairsBefore(index), cost + option.cost());
        }
    }

    /**
     * A truncated search may find a different plan each time, so repair is sure to terminate only if the first step
     * reduces the violations.
     */
    private boolean helpsAtOnce(int before) {
        if (best.isEmpty()) {
            return true;
        }
        Map<VmId, NodeId> moved = new HashMap<>();
        best.get(0).moves().forEach(move -> moved.put(move.vm().id(), move.target()));
        List<Piece> then = new ArrayList<>();
        for (RepairUnit unit : units) {
            for (Piece piece : unit.members()) {
                Optional<NodeId> place =
                        Optional.ofNullable(moved.get(piece.vm().id())).or(piece::at);
                then.add(new Piece(piece.vm(), place, piece.movable(), piece.barred()));
            }
        }
        return Repair.wrong(hosts, then, affinity) < before;
    }
}
