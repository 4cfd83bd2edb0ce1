package io.drover.hyperv.failover;

import io.drover.model.vm.DefinitionPath;
import java.util.List;

/**
 * What a host knows of its registration of a VM's earlier definition.
 *
 * @param disks the paths of the disk files that it names
 * @param isBusy whether it is in memory, changing its state, or used by a job
 * @param isManagedElsewhere whether it is a replica, or a role of the host's Windows cluster
 * @param isCritical whether Hyper-V has noticed that its files are gone
 * @param isTested whether this host has shown that it merges nothing of a registration whose files are gone
 * @param isHostNeeded whether the VM should run and has no host
 */
public record StaleRegistration(
        DefinitionPath definition,
        List<String> disks,
        boolean isBusy,
        boolean isManagedElsewhere,
        boolean isCritical,
        boolean isTested,
        boolean isHostNeeded) {
    public StaleRegistration {
        disks = List.copyOf(disks);
    }
}
