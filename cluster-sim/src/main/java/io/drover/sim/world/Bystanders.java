package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.VmSpec;
import java.util.Map;
import java.util.TreeMap;

/** The VMs that were never added to the cluster. Each has an identity of its own, and starts when its host boots. */
public final class Bystanders {
    private final World world;
    private final Map<VmId, Bystander> all = new TreeMap<>();
    private int made;

    private record Bystander(VmId name, NodeId host) {}

    Bystanders(World world) {
        this.world = world;
    }

    /** Starts one with a name of its own. */
    public void add(NodeId host) {
        VmId id = nextId();
        add(id, new Bystander(id, host));
    }

    /** Starts one beside a VM, with that VM's name. Only hypervisors with identifiers allow that. */
    public void addNamesake(VmId vm) {
        world.storage()
                .holder(vm)
                .filter(host -> world.hasRegistrations())
                .ifPresent(host -> add(nextId(), new Bystander(vm, host)));
    }

    private VmId nextId() {
        return new VmId("bystander" + ++made);
    }

    private void add(VmId id, Bystander bystander) {
        if (world.machine(bystander.host).isAwake()) {
            all.put(id, bystander);
            start(id, bystander.host);
        }
    }

    void booted(NodeId host) {
        all.forEach((id, bystander) -> {
            if (bystander.host.equals(host)) {
                start(id, host);
            }
        });
    }

    /** They take no memory, so that the cluster's VMs fit as they did. */
    private void start(VmId id, NodeId host) {
        var _ = world.machine(host).hypervisor().execute(VmSpec.of(id, 0), null, GuestEvent.STARTED_BY_HAND, true);
    }

    public boolean contains(VmId vm) {
        return all.containsKey(vm);
    }

    /** Returns whether one of them has the name of a VM. */
    public boolean hasNamesake(VmId vm) {
        return all.values().stream().anyMatch(bystander -> bystander.name.equals(vm));
    }

    /** Returns what a host calls a guest, if that is a bystander; otherwise the VM's name in the cluster. */
    VmId nameOf(VmId vm) {
        Bystander bystander = all.get(vm);
        return bystander == null ? vm : bystander.name;
    }

    void removeAll() {
        all.forEach((id, bystander) -> {
            SimHypervisor host = world.machine(bystander.host).hypervisor();
            Guest guest = host.guest(id);
            if (guest != null) {
                host.remove(guest, GuestEvent.REMOVED_BY_HAND);
            }
        });
        all.clear();
    }
}
