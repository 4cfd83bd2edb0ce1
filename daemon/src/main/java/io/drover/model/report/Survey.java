package io.drover.model.report;

import io.drover.model.vm.BootChange;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Everything that a host says about its VMs and itself.
 *
 * @param abilities without what only the node knows: the shares that it does not reach, and its copies
 * @param isCounting whether a guest has lost its heartbeat. Only frequent surveys show whether it still uses its disks
 * @param bootChanges by the GUID of each VM that has any
 */
public record Survey(
        List<HostedVm> vms, HostAbilities abilities, boolean isCounting, Map<String, Set<BootChange>> bootChanges) {
    public Survey {
        vms = List.copyOf(vms);
        bootChanges = Map.copyOf(bootChanges);
    }

    public Survey(List<HostedVm> vms, HostAbilities abilities) {
        this(vms, abilities, false, Map.of());
    }
}
