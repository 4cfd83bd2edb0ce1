package io.drover.model.report;

import java.util.List;

/**
 * Everything that a host says about its VMs and itself.
 *
 * @param abilities without what only the node knows: the shares that it does not reach, and its copies
 */
public record Survey(List<HostedVm> vms, HostAbilities abilities) {
    public Survey {
        vms = List.copyOf(vms);
    }
}
