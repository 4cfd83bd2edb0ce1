package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the fewest live migrations that restore the enforced rules, or as many of them as possible. One violation is
 * counted for each pair that must be apart or in one rack or site and is not, each extra node of a group that must be
 * together, each VM on a node that may not own it, and each VM that waits because the rules leave it no node. A plan is
 * returned only if it lowers the count. Among plans with equally few moves, preferred owners decide. Together with
 * using the fewest moves, this ensures that repeated planning terminates.
 */
public final class Repair {
    private Repair() {}

    /**
     * A VM that rules name.
     *
     * @param at its node; empty if it is waiting to run
     * @param movable whether it can be live-migrated now
     * @param barred nodes that will not take it
     */
    public record Piece(VmSpec vm, Optional<NodeId> at, boolean movable, Set<NodeId> barred) {
        public Piece {
            barred = Set.copyOf(barred);
        }
    }

    /**
     * A group of moves to one node.
     *
     * @param moves at least one, in an order in which they fit
     */
    public record Step(List<PlanChecker.Move> moves, NodeId target) {
        public Step {
            moves = List.copyOf(moves);
        }
    }

    /**
     * A repair plan.
     *
     * @param steps the steps in a feasible order; empty if nothing helps or nothing is needed
     * @param before the current number of violations
     * @param after the number left once the steps are done and the waiting VMs have started
     */
    public record Answer(List<Step> steps, int before, int after) {
        public Answer {
            steps = List.copyOf(steps);
        }

        /** Returns the moves of all steps, in order. */
        public List<PlanChecker.Move> moves() {
            return steps.stream().flatMap(step -> step.moves().stream()).toList();
        }
    }

    /**
     * Finds the moves for VMs linked by rules.
     *
     * @param hosts the current state of all hosts
     * @param pieces all VMs of one of the {@link #components}
     */
    public static Answer find(Collection<Host> hosts, Collection<Piece> pieces, Affinity affinity) {
        List<Host> sorted =
                hosts.stream().sorted(java.util.Comparator.comparing(Host::id)).toList();
        return new RepairSearch(sorted, units(sorted, pieces, affinity), affinity).run();
    }

    /** Counts the current violations. */
    public static int wrong(Collection<Host> hosts, Collection<Piece> pieces, Affinity affinity) {
        return new RepairSearch(List.copyOf(hosts), units(List.copyOf(hosts), pieces, affinity), affinity).wrongNow();
    }

    private static List<RepairUnit> units(List<Host> hosts, Collection<Piece> pieces, Affinity affinity) {
        Map<VmId, List<Piece>> byFirst = new TreeMap<>();
        for (Piece piece : pieces) {
            VmId first = affinity.group(piece.vm().id()).first();
            byFirst.computeIfAbsent(first, _ -> new ArrayList<>()).add(piece);
        }
        return byFirst.values().stream()
                .map(members -> RepairUnit.of(members, hosts, affinity))
                .toList();
    }

    /** Groups the VMs that rules link, directly or transitively. A VM that no rule names is its own group. */
    public static Collection<SortedSet<VmId>> components(Collection<VmId> vms, Affinity affinity) {
        Map<VmId, SortedSet<VmId>> found = new HashMap<>();
        Set<VmId> known = new TreeSet<>(vms);
        for (VmId vm : known) {
            SortedSet<VmId> all = new TreeSet<>(Set.of(vm));
            List<VmId> linked = new ArrayList<>(affinity.group(vm));
            linked.addAll(affinity.pairedWith(vm));
            for (VmId other : linked) {
                if (known.contains(other)) {
                    all.add(other);
                    all.addAll(found.getOrDefault(other, new TreeSet<>()));
                }
            }
            all.addAll(found.getOrDefault(vm, new TreeSet<>()));
            all.forEach(member -> found.put(member, all));
        }
        Map<VmId, SortedSet<VmId>> byFirst = new TreeMap<>();
        found.values().forEach(component -> byFirst.put(component.first(), component));
        return byFirst.values();
    }
}
