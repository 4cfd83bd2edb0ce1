package io.drover.engine.placement;

import io.drover.engine.placement.Solution.Placed;
import io.drover.model.NodeId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Places many VMs together. Each method is tried only if the ones before it leave a VM without a host:
 *
 * <ol>
 *   <li>Spread: the most important VM first, each to the host that {@link Placement} would choose.
 *   <li>Search: for a few VMs, try the combinations.
 *   <li>Pack: the most difficult VM first, each to the fullest host that takes it. Where none does, a {@link RoomMaker}
 *       moves other VMs.
 *   <li>Fill: keep what was spread, and make room only for the rest. Packing may have cleared the one host that a later
 *       VM needed.
 * </ol>
 *
 * <p>A later plan wins only if it places more VMs, so no VM moves aside in vain. Deterministic; used by one thread.
 */
public final class Planner {

    /** The most demands whose combinations are searched. */
    private static final int SEARCHED_MAX = 32;

    /** The part of the effort that the search may take. */
    private static final int SEARCH_SHARE = 100;

    private static final Comparator<Demand> MOST_IMPORTANT_FIRST =
            Comparator.comparing(Demand::group, PlacementGroup.MOST_IMPORTANT_FIRST);

    private final List<Host> hosts;
    private final Affinity affinity;
    private final Function<NodeId, List<VmSpec>> movable;
    private final long effort;

    /**
     * Prepares plans on these hosts.
     *
     * @param movable returns the VMs on a host that may move aside
     * @param effort how often a plan may look at a host while it searches and makes room; a million take about 10 ms
     */
    public Planner(List<Host> hosts, Affinity affinity, Function<NodeId, List<VmSpec>> movable, long effort) {
        this.hosts = hosts;
        this.affinity = affinity;
        this.movable = movable;
        this.effort = effort;
    }

    /** Returns the plan of the first method alone. It is what placing one VM after the other comes to. */
    public Solution spread(List<Demand> demands) {
        Layout layout = new Layout(hosts, affinity);
        List<Placed> placed = new ArrayList<>(demands.size());
        List<Demand> left = new ArrayList<>();
        for (Demand demand : sorted(demands, MOST_IMPORTANT_FIRST)) {
            Optional<Host> host = layout.emptiest(demand);
            if (host.isPresent()) {
                layout.put(demand.group(), host.get());
                placed.add(new Placed(demand, host.get().id()));
            } else {
                left.add(demand);
            }
        }
        return new Solution(List.of(), placed, left, layout.hosts());
    }

    /** Returns the best plan found. */
    public Solution plan(List<Demand> demands) {
        Solution spread = spread(demands);
        if (spread.left().isEmpty()) {
            return spread;
        }
        Layout layout = new Layout(hosts, affinity);
        List<Demand> admitted = new ArrayList<>();
        List<Demand> surplus = new ArrayList<>();
        admit(layout, demands, admitted, surplus);
        if (admitted.isEmpty()) {
            return spread;
        }
        Comparator<Demand> hardestFirst = Comparator.comparingInt(Planner::choices)
                .thenComparing(Demand::memory, Comparator.reverseOrder())
                .thenComparing(demand -> demand.isUnbound(affinity))
                .thenComparing(MOST_IMPORTANT_FIRST);
        List<Demand> hardest = sorted(admitted, hardestFirst);
        List<Placed> found = new ArrayList<>();
        Solution packed = hardest.size() <= SEARCHED_MAX && search(layout, hardest, found)
                ? pack(layout, found, List.of(), surplus)
                : pack(new Layout(hosts, affinity), found, hardest, surplus);
        Solution best = better(spread, packed);
        if (!best.left().isEmpty()
                && demands.stream().map(Demand::priority).distinct().count() > 1) {
            List<Demand> ranked =
                    sorted(admitted, Comparator.comparing(Demand::priority).thenComparing(hardestFirst));
            best = better(best, pack(new Layout(hosts, affinity), new ArrayList<>(), ranked, surplus));
        }
        if (!spread.placed().isEmpty() && best.left().stream().anyMatch(admitted::contains)) {
            Layout filled = new Layout(spread.hosts(), affinity);
            best = better(best, pack(filled, new ArrayList<>(spread.placed()), spread.left(), List.of()));
        }
        return best;
    }

    private static Solution better(Solution earlier, Solution later) {
        return later.isBetterThan(earlier) ? later : earlier;
    }

    private static List<Demand> sorted(List<Demand> demands, Comparator<Demand> order) {
        List<Demand> sorted = new ArrayList<>(demands);
        sorted.sort(order);
        return sorted;
    }

    /** Sets aside what no host suits, and the largest of the least important VMs until the sum of the rest fits. */
    private static void admit(Layout layout, List<Demand> demands, List<Demand> admitted, List<Demand> surplus) {
        long free = layout.memoryFree();
        List<Host> all = layout.hosts();
        Comparator<Demand> smallestFirst = Comparator.comparing(Demand::priority)
                .thenComparingLong(Demand::memory)
                .thenComparing(MOST_IMPORTANT_FIRST);
        for (Demand demand : sorted(demands, smallestFirst)) {
            if (demand.memory() <= free && Placement.isPossible(demand, all, layout.affinity())) {
                free -= demand.memory();
                admitted.add(demand);
            } else {
                surplus.add(demand);
            }
        }
    }

    /** Returns an upper bound on the number of hosts that a demand accepts. */
    private static int choices(Demand demand) {
        int fewest = demand.only().isEmpty() ? Integer.MAX_VALUE : demand.only().size();
        for (VmSpec vm : demand.group().movers()) {
            fewest = vm.possibleOwners().isEmpty()
                    ? fewest
                    : Math.min(fewest, vm.possibleOwners().size());
        }
        return fewest;
    }

    /** Places the remaining demands by backtracking. If that fails, the layout and the list are as before. */
    private boolean search(Layout layout, List<Demand> demands, List<Placed> placed) {
        if (placed.size() == demands.size()) {
            return true;
        }
        Demand demand = demands.get(placed.size());
        List<Host> takers = new ArrayList<>(layout.takers(demand));
        takers.sort(layout.preferences(demand).order().thenComparingLong(Host::memoryFree));
        for (int i = 0; i < takers.size() && layout.looks() < effort / SEARCH_SHARE; i++) {
            int mark = layout.mark();
            layout.put(demand.group(), takers.get(i));
            placed.add(new Placed(demand, takers.get(i).id()));
            if (search(layout, demands, placed)) {
                return true;
            }
            placed.removeLast();
            layout.undo(mark);
        }
        return false;
    }

    private Solution pack(Layout layout, List<Placed> placed, List<Demand> admitted, List<Demand> surplus) {
        RoomMaker maker = new RoomMaker(layout, movable, effort);
        List<Demand> left = new ArrayList<>();
        for (Demand demand : Stream.concat(admitted.stream(), surplus.stream()).toList()) {
            Optional<Host> host = layout.tightest(demand).or(() -> maker.makeRoom(demand));
            if (host.isPresent()) {
                layout.put(demand.group(), host.get());
                placed.add(new Placed(demand, host.get().id()));
            } else {
                left.add(demand);
            }
        }
        return new Solution(maker.shifts(), placed, left, layout.hosts());
    }
}
