package io.drover.engine.placement;

import io.drover.model.HealthLevel;
import io.drover.model.NodeId;
import io.drover.model.PersistentSet;
import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A node as placement sees it.
 *
 * @param closed why it accepts no VMs; empty if it accepts them
 * @param memoryTotal in bytes
 * @param memoryFree bytes still available after all incoming VMs; may be negative
 * @param vms its current and incoming VMs, except those that are leaving
 * @param leaving the VMs that are moving away and may still run here
 * @param networks the names of its virtual switches
 */
public record Host(
        NodeId id,
        Optional<String> closed,
        HealthLevel health,
        long memoryTotal,
        long memoryFree,
        Set<VmId> vms,
        Set<VmId> leaving,
        List<String> networks) {
    public Host {
        vms = PersistentSet.copyOf(vms);
        leaving = PersistentSet.copyOf(leaving);
        networks = List.copyOf(networks);
    }

    /** Returns the number of current and incoming VMs. */
    public int guests() {
        return vms.size();
    }

    /** Returns this host after the VM has arrived. */
    public Host with(VmSpec vm) {
        Set<VmId> more = PersistentSet.copyOf(vms).with(vm.id());
        return new Host(id, closed, health, memoryTotal, memoryFree - vm.memory(), more, leaving, networks);
    }

    /** Returns this host after the VM has left. */
    public Host without(VmSpec vm) {
        Set<VmId> fewer = PersistentSet.copyOf(vms).without(vm.id());
        return new Host(id, closed, health, memoryTotal, memoryFree + vm.memory(), fewer, leaving, networks);
    }

    /** Returns this host while the VM is moving away and still uses its memory. */
    public Host leftBy(VmSpec vm) {
        Set<VmId> more = PersistentSet.copyOf(leaving).with(vm.id());
        return new Host(id, closed, health, memoryTotal, memoryFree, without(vm).vms(), more, networks);
    }

    /** Returns this host closed for the given reason, unless it is already closed. */
    public Host closedFor(String why) {
        return new Host(id, closed.or(() -> Optional.of(why)), health, memoryTotal, memoryFree, vms, leaving, networks);
    }
}
