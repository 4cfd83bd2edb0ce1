package io.drover.engine.placement;

import io.drover.engine.placement.Choice.Chosen;
import io.drover.engine.placement.Choice.Nowhere;
import io.drover.model.NodeId;
import io.drover.model.node.HealthLevel;
import io.drover.model.problem.Obstacle;
import io.drover.model.text.ByteCount;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Chooses a host for one party of VMs and explains the choice: among the hosts that {@link Fit}, the one that its
 * {@link Preferences} put first. {@link Planner} uses the same two for many parties at once. Deterministic.
 */
public final class Placement {

    private Placement() {}

    /**
     * Chooses a host for one VM that no rule names.
     *
     * @param hosts the current state of all hosts
     * @param barred hosts to exclude even if open: the VM's current host, and those that refused it
     * @param wanted the only acceptable host; empty for any
     */
    public static Choice choose(VmSpec vm, Collection<Host> hosts, Set<NodeId> barred, Optional<NodeId> wanted) {
        return choose(PlacementGroup.of(vm), hosts, Affinity.NONE, barred, wanted);
    }

    /**
     * Chooses one host for a party of VMs.
     *
     * @param hosts the current state of all hosts
     * @param barred hosts to exclude even if open
     * @param wanted the only acceptable host; empty for any
     */
    public static Choice choose(
            PlacementGroup group,
            Collection<Host> hosts,
            Affinity affinity,
            Set<NodeId> barred,
            Optional<NodeId> wanted) {
        return choose(group, hosts, hosts, affinity, barred, wanted);
    }

    /** Chooses among some of the hosts. The others only tell where the party's partners are. */
    public static Choice choose(
            PlacementGroup group,
            Collection<Host> candidates,
            Collection<Host> hosts,
            Affinity affinity,
            Set<NodeId> barred,
            Optional<NodeId> wanted) {
        Fit fit = new Fit(group, hosts, affinity, barred);
        List<Obstacle> refusals = new ArrayList<>();
        List<Host> open = new ArrayList<>();
        for (Host host : candidates) {
            if (wanted.isEmpty() || wanted.get().equals(host.id())) {
                fit.refusal(host).ifPresentOrElse(refusals::add, () -> open.add(host));
            }
        }
        Optional<Host> best = open.stream().min(new Preferences(group, hosts, affinity).spreading());
        if (best.isEmpty()) {
            return new Nowhere(refusals);
        }
        return new Chosen(best.get().id(), why(group, best.get(), open.size(), wanted.isPresent()));
    }

    /** Returns a function that says why one of the hosts cannot take a VM, or gives empty if it can. */
    public static Function<Host, Optional<Obstacle>> objections(VmSpec vm, Collection<Host> hosts, Affinity affinity) {
        Fit fit = new Fit(PlacementGroup.of(vm), hosts, affinity, Set.of());
        return fit::refusal;
    }

    /** Returns whether some host could take a demand if other VMs left it. */
    public static boolean isPossible(Demand demand, List<Host> hosts, Affinity affinity) {
        Fit fit = new Fit(demand.group(), hosts, affinity, demand.barred());
        return hosts.stream().anyMatch(host -> demand.allows(host) && fit.suitsIfEmpty(host));
    }

    /**
     * Returns the hosts that can take a party and serve its wishes better than its own, best first: by the rules that
     * are not enforced, and then by its preferred owners.
     */
    public static List<Host> better(PlacementGroup group, NodeId own, List<Host> hosts, Affinity affinity) {
        Preferences preferences = new Preferences(group, hosts, affinity);
        Fit fit = new Fit(group, hosts, affinity, Set.of(own));
        return hosts.stream()
                .filter(host -> host.id().equals(own))
                .flatMap(source -> hosts.stream()
                        .filter(host -> preferences.byOperatorsWishes().compare(host, source) < 0))
                .filter(host -> host.health() == HealthLevel.HEALTHY
                        && fit.refusal(host).isEmpty())
                .sorted(preferences.spreading())
                .toList();
    }

    /** Returns whether a VM would rather be on some hosts than on others. */
    public static boolean hasPreferences(VmSpec vm, Affinity affinity) {
        return !Preferences.isIndifferent(PlacementGroup.of(vm), affinity) || affinity.isGrouped(vm.id());
    }

    /** Returns a node's rank among the preferred owners. Unlisted nodes rank last. */
    public static int preferenceRank(VmSpec vm, NodeId node) {
        int index = vm.preferredOwners().indexOf(node);
        return index < 0 ? vm.preferredOwners().size() : index;
    }

    /** Returns the sum of a node's ranks for a party. Lower is better. */
    public static int preferenceRank(PlacementGroup group, NodeId node) {
        int sum = 0;
        for (VmSpec vm : group.movers()) {
            sum += preferenceRank(vm, node);
        }
        return sum;
    }

    private static String why(PlacementGroup group, Host host, int candidates, boolean asked) {
        if (asked) {
            return "as requested";
        }
        boolean preferred =
                group.movers().stream().anyMatch(vm -> vm.preferredOwners().contains(host.id()));
        String rank = candidates == 1 ? "the only host that fits" : "chosen from " + candidates + " eligible hosts";
        return (preferred ? "a preferred owner, " : "") + rank + ", with " + ByteCount.text(host.memoryFree())
                + " free";
    }
}
