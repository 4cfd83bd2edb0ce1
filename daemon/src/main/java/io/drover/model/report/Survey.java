package io.drover.model.report;

import java.util.List;

/**
 * Everything that a host says about its VMs and itself.
 *
 * @param abilities without what only the node knows: the shares that it does not reach, and its copies
 * @param isCounting whether a guest has lost its heartbeat. Only frequent surveys show whether it still uses its disks
 */
public record Survey(List<HostedVm> vms, HostAbilities abilities, boolean isCounting) {
    public Survey {
        vms = List.copyOf(vms);
    }

    public Survey(List<HostedVm> vms, HostAbilities abilities) {
        this(vms, abilities, false);
    }
}
