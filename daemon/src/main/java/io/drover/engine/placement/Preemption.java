package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The VMs to shut down on one host so that a VM of higher priority can start there.
 *
 * @param host the host once they are off
 * @param victims at least one, the least important first
 */
public record Preemption(Host host, List<VmSpec> victims) {

    private static final Comparator<VmSpec> LEAST_IMPORTANT_FIRST = Comparator.comparing(
                    VmSpec::priority, Comparator.reverseOrder())
            .thenComparing(VmSpec.MOST_IMPORTANT_FIRST);

    /** Spares the higher priorities first, then stops the fewest VMs, then the least memory. */
    private static final Comparator<Preemption> MILDEST_FIRST = Comparator.comparing(
                    (Preemption each) -> each.victims.getLast().priority(), Comparator.reverseOrder())
            .thenComparingInt(each -> each.victims.size())
            .thenComparingLong(
                    each -> each.victims.stream().mapToLong(VmSpec::memory).sum())
            .thenComparing(each -> each.host.id());

    public Preemption {
        victims = List.copyOf(victims);
    }

    /**
     * Finds the mildest way to make room for a demand that no host can take; empty if there is none.
     *
     * @param stoppable returns the VMs on a host that may be shut down, whatever their priority
     */
    public static Optional<Preemption> find(
            Demand demand, List<Host> hosts, Affinity affinity, Function<NodeId, List<VmSpec>> stoppable) {
        Fit fit = new Fit(demand.group(), hosts, affinity, demand.barred());
        return hosts.stream()
                .filter(host -> demand.allows(host) && fit.suitsIfEmpty(host))
                .flatMap(host -> on(host, demand, fit, stoppable.apply(host.id())).stream())
                .min(MILDEST_FIRST);
    }

    /** Stops all lesser VMs on paper, then spares each one that can stay, the most important first. */
    private static Optional<Preemption> on(Host host, Demand demand, Fit fit, List<VmSpec> stoppable) {
        List<VmSpec> victims = new ArrayList<>(stoppable);
        victims.removeIf(vm ->
                vm.priority().compareTo(demand.priority()) <= 0 || !host.vms().contains(vm.id()));
        victims.sort(LEAST_IMPORTANT_FIRST);
        Host emptied = host;
        for (VmSpec vm : victims) {
            emptied = emptied.without(vm);
        }
        if (!Layout.takes(emptied, demand, fit)) {
            return Optional.empty();
        }
        for (int i = victims.size() - 1; i >= 0; i--) {
            Host spared = emptied.with(victims.get(i));
            if (Layout.takes(spared, demand, fit)) {
                emptied = spared;
                victims.remove(i);
            }
        }
        return victims.isEmpty() ? Optional.empty() : Optional.of(new Preemption(emptied, victims));
    }
}
