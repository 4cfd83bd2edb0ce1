package io.drover.engine.placement;

import io.drover.engine.placement.Solution.Shift;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes room for a demand with the fewest and smallest moves that it finds. VMs leave one host for third hosts. If
 * those have no room either, VMs leave them first, possibly for the first host: a chain or a swap. Each move is
 * feasible when it is made. A VM moves at most once, and a group never. Single use.
 */
final class RoomMaker {

    /** Hosts to compare. They are tried emptiest first, so later ones rarely win. */
    private static final int COMPARED = 8;

    /** Asking whether a VM may move takes as long as this many looks at a host. */
    private static final int COST_PER_VM = 20;

    private final Layout layout;
    private final Function<NodeId, List<VmSpec>> movable;

    /** How many looks at hosts the search may take. */
    private final long effort;

    private final Map<NodeId, List<VmSpec>> smallestFirst = new HashMap<>();
    private final List<Shift> shifts = new ArrayList<>();

    /** The parties for which no room was found although any host would have done. Larger ones need not be tried. */
    private final List<PlacementGroup> hopeless = new ArrayList<>();

    /** The moves after which a host takes a demand. */
    private record Way(NodeId host, List<Shift> shifts) {
        static final Comparator<Way> CHEAPEST_FIRST =
                Comparator.<Way>comparingInt(way -> way.shifts.size()).thenComparingLong(Way::bytes);

        long bytes() {
            return shifts.stream()
                    .mapToLong(shift -> shift.move().vm().memory())
                    .sum();
        }
    }

    /** Whether a VM that makes room needs a host with room, or may have room made for it in turn. */
    private enum Reach {
        DIRECT,
        CHAINED
    }

    RoomMaker(Layout layout, Function<NodeId, List<VmSpec>> movable, long effort) {
        this.layout = layout;
        this.movable = movable;
        this.effort = effort;
    }

    List<Shift> shifts() {
        return shifts;
    }

    /** Moves VMs aside in the layout, and returns the host that can now take the demand. If empty, nothing changed. */
    Optional<Host> makeRoom(Demand demand) {
        if (isExhausted()
                || demand.memory() > layout.memoryFree()
                || hopeless.stream()
                        .anyMatch(group -> group.memory() <= demand.memory()
                                && group.cpus() <= demand.group().cpus())) {
            return Optional.empty();
        }
        VmId beneficiary = demand.first().id();
        Optional<Host> host =
                cheapest(demand, beneficiary, Reach.DIRECT).or(() -> cheapest(demand, beneficiary, Reach.CHAINED));
        if (host.isEmpty() && demand.isUnbound(layout.affinity())) {
            hopeless.add(demand.group());
        }
        return host;
    }

    private boolean isExhausted() {
        return layout.looks() > effort;
    }

    /** Makes the cheapest of the first ways that it finds, and returns that host. */
    private Optional<Host> cheapest(Demand demand, VmId beneficiary, Reach reach) {
        Fit fit = layout.fit(demand);
        List<Way> ways = new ArrayList<>();
        for (Host host : layout.open()) {
            if (ways.size() == COMPARED || isExhausted()) {
                break;
            }
            if (demand.allows(host) && fit.suitsIfEmpty(host)) {
                tryOut(host.id(), demand, beneficiary, reach).ifPresent(ways::add);
            }
        }
        Optional<Way> best = ways.stream().min(Way.CHEAPEST_FIRST);
        best.ifPresent(way -> way.shifts.forEach(this::make));
        return best.map(way -> layout.host(way.host));
    }

    /** Returns the way to clear a host. The layout is as before afterwards. */
    private Optional<Way> tryOut(NodeId node, Demand demand, VmId beneficiary, Reach reach) {
        int mark = layout.mark();
        int known = shifts.size();
        boolean isClear = clear(node, demand, beneficiary, reach);
        List<Shift> made = shifts.subList(known, shifts.size());
        Optional<Way> way = isClear ? Optional.of(new Way(node, List.copyOf(made))) : Optional.empty();
        layout.undo(mark);
        made.clear();
        return way;
    }

    /** Moves VMs off a host until it takes the demand. The caller undoes the moves if that fails. */
    private boolean clear(NodeId node, Demand demand, VmId beneficiary, Reach reach) {
        while (!isExhausted()) {
            Host host = layout.host(node);
            if (Layout.takes(host, demand, layout.fit(demand))) {
                return true;
            }
            if (!shiftOne(host, demand, beneficiary, reach)) {
                return false;
            }
        }
        return false;
    }

    private boolean shiftOne(Host host, Demand demand, VmId beneficiary, Reach reach) {
        List<VmSpec> candidates = candidates(host, demand);
        for (Reach each : EnumSet.range(Reach.DIRECT, reach)) {
            Set<Long> failed = new HashSet<>();
            for (VmSpec vm : candidates) {
                boolean isUnbound = new Demand(PlacementGroup.of(vm), Set.of(), Set.of()).isUnbound(layout.affinity());
                if (isUnbound && !failed.add(vm.memory())) {
                    continue;
                }
                Demand aside = new Demand(PlacementGroup.of(vm), Set.of(host.id()), Set.of());
                Optional<Host> target =
                        each == Reach.CHAINED ? cheapest(aside, beneficiary, Reach.DIRECT) : layout.tightest(aside);
                if (target.isPresent()) {
                    make(new Shift(
                            new PlanChecker.Move(vm, host.id(), target.get().id()), beneficiary));
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns the VMs that a rule keeps from the demand; or else those that free enough, smallest first, and then the
     * others, largest first.
     */
    private List<VmSpec> candidates(Host host, Demand demand) {
        List<VmSpec> here = new ArrayList<>(smallestFirst.computeIfAbsent(host.id(), this::residents));
        layout.spend(here.size() * 4L);
        here.removeIf(vm -> !host.vms().contains(vm.id()));
        if (!layout.fit(demand).suits(host)) {
            here.removeIf(
                    vm -> layout.affinity().apartFrom(vm.id()).keySet().stream().noneMatch(demand.group()::has));
            return Collections.unmodifiableList(here);
        }
        long lack = demand.memory() - host.memoryFree();
        List<VmSpec> enough = here.stream().filter(vm -> vm.memory() >= lack).toList();
        List<VmSpec> tooSmall = new ArrayList<>(here.subList(0, here.size() - enough.size()));
        Collections.reverse(tooSmall);
        return Stream.concat(enough.stream(), tooSmall.stream()).toList();
    }

    private List<VmSpec> residents(NodeId node) {
        List<VmSpec> vms = movable.apply(node);
        layout.spend((long) vms.size() * COST_PER_VM);
        return vms.stream()
                .filter(vm -> !layout.affinity().isGrouped(vm.id()))
                .sorted(Comparator.comparingLong(VmSpec::memory).thenComparing(VmSpec.MOST_IMPORTANT_FIRST.reversed()))
                .toList();
    }

    private void make(Shift shift) {
        PlanChecker.Move move = shift.move();
        layout.remove(move.vm(), layout.host(move.source()));
        layout.put(PlacementGroup.of(move.vm()), layout.host(move.target()));
        shifts.add(shift);
    }
}
