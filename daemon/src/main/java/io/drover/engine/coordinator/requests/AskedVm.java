package io.drover.engine.coordinator.requests;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmSpec;
import java.util.Optional;

/**
 * A request to add a VM, with the gaps that its author has left for {@link Adoption} to fill.
 *
 * @param name as it was typed, which may be an identifier, and may not be a valid {@link VmId}
 * @param settings whose name does not count; memory and processors are 0 if they were not given
 * @param node the host whose copy is meant, or where the VM is to start
 * @param hasCare whether the settings' care was asked for, and is not just the default
 * @param takesOver whether a role is to be taken from its Windows failover cluster
 */
public record AskedVm(
        Request.Context context,
        String name,
        VmSpec settings,
        Optional<NodeId> node,
        Optional<DesiredState> desired,
        boolean hasCare,
        boolean isConfirmedOff,
        boolean takesOver) {

    /** Whether the hosts have to be asked. A backup has a VM whole, and so does whoever defines a new QEMU guest. */
    public boolean needsDiscovery() {
        boolean isWhole = hasMemory()
                && (!settings.definition().isEmpty() || !settings.bootImage().isEmpty());
        return !isWhole && !name.isEmpty();
    }

    boolean hasMemory() {
        return settings.memory() > 0;
    }

    /** With its identifier, a VM that no host has can be registered from its files. */
    boolean isImportable() {
        return hasMemory() && !settings.hypervisorId().isEmpty();
    }
}
