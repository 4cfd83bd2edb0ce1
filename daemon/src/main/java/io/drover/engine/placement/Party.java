package io.drover.engine.placement;

import io.drover.model.VmId;
import io.drover.model.VmSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * VMs that are placed on one node together: a group formed by a rule, or a single VM.
 *
 * @param movers the VMs that need capacity there, unless they already have it; the first names the party
 * @param companions the group's VMs that stay put; nodes with more of them are preferred
 */
public record Party(List<VmSpec> movers, Set<VmId> companions) {
    public Party {
        movers = List.copyOf(movers);
        companions = Set.copyOf(companions);
    }

    /** Returns a party of one ungrouped VM. */
    public static Party of(VmSpec vm) {
        return new Party(List.of(vm), Set.of());
    }

    /** Returns the names of the VMs that move. */
    String names() {
        return movers.stream().map(vm -> vm.id().value()).collect(Collectors.joining(", "));
    }
}
