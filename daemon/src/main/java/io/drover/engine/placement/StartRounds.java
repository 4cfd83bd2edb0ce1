package io.drover.engine.placement;

import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Foresees the plans that a start order leads to. The coordinator keeps no room for a VM while one that it starts after
 * has none, and plans for it again once that one has started.
 *
 * @param planner plans as the coordinator does if a VM is left out
 * @param dependencies returns the VMs that one starts after, directly or through others, wherever those are
 * @param waitsAlready whether a VM should run, and has no host even now
 */
public record StartRounds(
        BiFunction<List<Host>, List<Demand>, Solution> planner,
        Function<VmSpec, Set<VmId>> dependencies,
        Predicate<VmId> waitsAlready) {

    /** Returns the plan for all demands, and then each later one. A later plan covers only some of the demands. */
    List<Solution> plans(List<Host> hosts, List<Demand> demands) {
        Solution whole = planner.apply(hosts, demands);
        List<Demand> held = heldBack(whole, demands);
        if (held.isEmpty()) {
            return List.of(whole);
        }
        List<Demand> able = new ArrayList<>(demands);
        able.removeAll(held);
        Solution first = planner.apply(hosts, able);
        List<Solution> plans = new ArrayList<>(List.of(whole, first));

        Set<VmId> awaited = held.stream().flatMap(this::dependenciesOf).collect(Collectors.toSet());
        List<Demand> open = new ArrayList<>(demands);
        List<Host> after = new ArrayList<>(hosts);
        for (Solution.Placed placed : first.placed()) {
            if (names(placed.demand()).anyMatch(awaited::contains)) {
                open.remove(placed.demand());
                for (VmSpec vm : placed.demand().group().movers()) {
                    after.replaceAll(host -> host.id().equals(placed.target()) ? host.with(vm) : host);
                }
            }
        }
        if (open.size() < demands.size()) {
            plans.addAll(plans(after, open));
        }
        return Collections.unmodifiableList(plans);
    }

    /** Returns the demands that start after a VM without a host, directly or through others. */
    private List<Demand> heldBack(Solution plan, List<Demand> demands) {
        Set<VmId> stuck = new HashSet<>();
        plan.left().stream().flatMap(StartRounds::names).forEach(stuck::add);
        List<Demand> held;
        do {
            held = demands.stream()
                    .filter(demand -> dependenciesOf(demand).anyMatch(waitsAlready.or(stuck::contains)))
                    .toList();
        } while (stuck.addAll(held.stream().flatMap(StartRounds::names).toList()));
        return held;
    }

    private static Stream<VmId> names(Demand demand) {
        return demand.group().movers().stream().map(VmSpec::id);
    }

    private Stream<VmId> dependenciesOf(Demand demand) {
        return demand.group().movers().stream().flatMap(vm -> dependencies.apply(vm).stream());
    }
}
