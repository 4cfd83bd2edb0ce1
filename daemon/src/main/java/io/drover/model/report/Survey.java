package io.drover.model.report;

import java.util.List;
import java.util.Map;

/**
 * Everything that a host says about its VMs and itself.
 *
 * @param abilities without what only the node knows: the shares that it does not reach, and its copies
 * @param wantsAnother whether the next survey should come soon: to read guests that this one has left out, or because only
 *     frequent surveys show whether a guest without a heartbeat still uses its disks
 * @param automatic by the GUID of each VM
 */
public record Survey(
        List<HostedVm> vms, HostAbilities abilities, boolean wantsAnother, Map<String, AutomaticSettings> automatic) {
    public Survey {
        vms = List.copyOf(vms);
        automatic = Map.copyOf(automatic);
    }

    public Survey(List<HostedVm> vms, HostAbilities abilities) {
        this(vms, abilities, false, Map.of());
    }
}
