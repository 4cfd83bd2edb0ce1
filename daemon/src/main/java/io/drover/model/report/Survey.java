package io.drover.model.report;

import java.util.List;
import java.util.Map;

/**
 * Everything that a host says about its VMs and itself.
 *
 * @param abilities without what only the node knows: the shares that it does not reach, and its copies
 * @param isCounting whether a guest has lost its heartbeat. Only frequent surveys show whether it still uses its disks
 * @param automatic by the GUID of each VM
 */
public record Survey(
        List<HostedVm> vms, HostAbilities abilities, boolean isCounting, Map<String, AutomaticSettings> automatic) {
    public Survey {
        vms = List.copyOf(vms);
        automatic = Map.copyOf(automatic);
    }

    public Survey(List<HostedVm> vms, HostAbilities abilities) {
        this(vms, abilities, false, Map.of());
    }
}
