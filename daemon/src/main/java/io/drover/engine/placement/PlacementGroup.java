package io.drover.engine.placement;

import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * VMs that are placed on one node together: a group formed by a rule, or a single VM.
 *
 * @param movers the VMs that need capacity there, unless they already have it; the first names the group
 * @param companions the group's VMs that stay put; nodes with more of them are preferred
 */
public record PlacementGroup(List<VmSpec> movers, Set<VmId> companions) {
    /** The order in which groups get their hosts: by the first VM's priority, then largest first, then by name. */
    public static final Comparator<PlacementGroup> MOST_IMPORTANT_FIRST = (one, other) -> {
        VmSpec first = one.movers.get(0);
        VmSpec second = other.movers.get(0);
        int order = first.priority().compareTo(second.priority());
        order = order != 0 ? order : Long.compare(other.memory(), one.memory());
        return order != 0 ? order : first.id().compareTo(second.id());
    };

    public PlacementGroup {
        movers = List.copyOf(movers);
        companions = Set.copyOf(companions);
    }

    /** Returns a group that consists of a single VM. */
    public static PlacementGroup of(VmSpec vm) {
        return new PlacementGroup(List.of(vm), Set.of());
    }

    /** Returns the memory of the VMs that move, in bytes. */
    public long memory() {
        long sum = 0;
        for (int i = 0; i < movers.size(); i++) {
            sum += movers.get(i).memory();
        }
        return sum;
    }

    /** Returns the virtual processors of the VMs that move. */
    long cpus() {
        long sum = 0;
        for (int i = 0; i < movers.size(); i++) {
            sum += movers.get(i).cpus();
        }
        return sum;
    }

    boolean has(VmId vm) {
        for (VmSpec mover : movers) {
            if (mover.id().equals(vm)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the part of the group that a host does not have yet. */
    PlacementGroup newTo(Host host) {
        for (VmSpec mover : movers) {
            if (host.vms().contains(mover.id())) {
                return new PlacementGroup(
                        movers.stream()
                                .filter(vm -> !host.vms().contains(vm.id()))
                                .toList(),
                        companions);
            }
        }
        return this;
    }
}
