package io.drover.engine.placement;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.Priority;
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A party of VMs that needs a host. No open host may have any of them yet.
 *
 * @param group its first VM is the most important one
 * @param barred hosts to exclude even if open
 * @param only the acceptable hosts; empty for any
 */
public record Demand(PlacementGroup group, Set<NodeId> barred, Set<NodeId> only) {

    public Demand {
        barred = Set.copyOf(barred);
        only = Set.copyOf(only);
    }

    /** Returns the demands of VMs that may go to any open host. A group goes to where its other members are. */
    public static List<Demand> of(List<VmSpec> vms, List<Host> hosts, Affinity affinity) {
        List<Demand> demands = new ArrayList<>(vms.size());
        Map<VmId, List<VmSpec>> groups = new TreeMap<>();
        for (VmSpec vm : vms) {
            if (affinity.isGrouped(vm.id())) {
                groups.computeIfAbsent(affinity.group(vm.id()).first(), _ -> new ArrayList<>())
                        .add(vm);
            } else {
                demands.add(new Demand(PlacementGroup.of(vm), Set.of(), Set.of()));
            }
        }
        groups.forEach((first, movers) -> {
            movers.sort(VmSpec.MOST_IMPORTANT_FIRST);
            Set<NodeId> anchors = hosts.stream()
                    .filter(host -> host.closed().isEmpty())
                    .filter(host -> affinity.group(first).stream().anyMatch(host.vms()::contains))
                    .map(Host::id)
                    .collect(Collectors.toSet());
            demands.add(new Demand(new PlacementGroup(movers, Set.of()), Set.of(), anchors));
        });
        return demands;
    }

    /** Returns the VM that names the party. */
    public VmSpec first() {
        return group.movers().get(0);
    }

    /** Returns the demand for one of its hosts, or for a healthier one. It is unchanged if that host is out of the question. */
    public Demand narrowedTo(NodeId node, List<Host> hosts) {
        return hosts.stream()
                .filter(host -> host.id().equals(node) && host.closed().isEmpty() && allows(host))
                .findFirst()
                .map(chosen -> hosts.stream()
                        .filter(host -> host.id().equals(node)
                                || (allows(host) && host.health().compareTo(chosen.health()) < 0))
                        .map(Host::id)
                        .collect(Collectors.toSet()))
                .map(nodes -> new Demand(group, barred, nodes))
                .orElse(this);
    }

    Priority priority() {
        return first().priority();
    }

    long memory() {
        return group.memory();
    }

    boolean allows(Host host) {
        return only.isEmpty() || only.contains(host.id());
    }

    /** Whether any host with room will do. */
    boolean isUnbound(Affinity affinity) {
        VmSpec vm = first();
        return group.movers().size() == 1
                && barred.isEmpty()
                && only.isEmpty()
                && vm.possibleOwners().isEmpty()
                && vm.networks().isEmpty()
                && !vm.traits().isKnown()
                && !affinity.paired().contains(vm.id());
    }
}
