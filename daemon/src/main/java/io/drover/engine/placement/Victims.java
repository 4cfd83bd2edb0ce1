package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Chooses the running VMs to shut down so that waiting VMs of one priority can start. It plans for all of them
 * together, because the room that is made for one often has space for the next. Used by one thread, for one plan.
 */
public final class Victims {
    /** The most VMs that are looked at. A full cluster repeats the search in every round. */
    private static final int TRIED_MAX = 32;

    /** See {@link Planner}. */
    private static final long EFFORT = 100_000;

    private final List<Host> hosts;
    private final Affinity affinity;
    private final List<Demand> placed;
    private final List<Victim> chosen = new ArrayList<>();

    /** A VM to shut down on its host, and the first VM that needs its room. */
    public record Victim(VmSpec vm, NodeId host, VmId beneficiary) {}

    /**
     * Prepares the choice.
     *
     * @param placed the demands that have room already, and must keep it
     */
    public Victims(List<Host> hosts, Affinity affinity, List<Demand> placed) {
        this.hosts = hosts;
        this.affinity = affinity;
        this.placed = new ArrayList<>(placed);
    }

    /**
     * Returns the VMs to shut down, none of which could be spared. A demand that cannot be helped holds up no other.
     *
     * @param stoppable returns the VMs on a host that may be shut down for a demand
     */
    public List<Victim> toPlace(List<Demand> waiting, BiFunction<Demand, NodeId, List<VmSpec>> stoppable) {
        Layout layout = new Layout(plan(chosen).hosts(), affinity);
        waiting.stream()
                .sorted(Comparator.comparingLong(Demand::memory)
                        .thenComparing(demand -> demand.first().id()))
                .limit(TRIED_MAX)
                .forEach(demand -> layout.tightest(demand)
                        .or(() -> clear(layout, demand, node -> stoppable.apply(demand, node)))
                        .ifPresent(host -> {
                            layout.put(demand.group(), host);
                            placed.add(demand);
                        }));
        spare();
        return List.copyOf(chosen);
    }

    private Optional<Host> clear(Layout layout, Demand demand, Function<NodeId, List<VmSpec>> stoppable) {
        return Preemption.find(demand, layout.hosts(), affinity, stoppable).map(found -> {
            NodeId node = found.host().id();
            for (VmSpec vm : found.victims()) {
                layout.remove(vm, layout.host(node));
                chosen.add(new Victim(vm, node, demand.first().id()));
            }
            return layout.host(node);
        });
    }

    /** Room that was made later may make an earlier victim needless. The most important is asked first. */
    private void spare() {
        List<Victim> candidates = new ArrayList<>(chosen);
        candidates.sort(Comparator.comparing(Victim::vm, VmSpec.MOST_IMPORTANT_FIRST));
        for (Victim victim : candidates) {
            List<Victim> others =
                    chosen.stream().filter(other -> !other.equals(victim)).toList();
            if (plan(others).left().isEmpty()) {
                chosen.remove(victim);
            }
        }
    }

    private Solution plan(List<Victim> victims) {
        List<Host> cleared = new ArrayList<>(hosts);
        victims.forEach(victim ->
                cleared.replaceAll(host -> host.id().equals(victim.host()) ? host.without(victim.vm()) : host));
        return new Planner(cleared, affinity, node -> List.of(), EFFORT).plan(placed);
    }
}
