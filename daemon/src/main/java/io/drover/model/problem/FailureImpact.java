package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.vm.VmSpec;
import java.util.List;

/**
 * What would happen if some hosts failed at once.
 *
 * @param homeless the VMs that would find no room
 * @param barred the VMs that owners, needs or rules keep from all remaining hosts, in any loss of as many hosts
 * @param memoryFree bytes left on the remaining hosts afterwards
 * @param isExhaustive whether all other losses of as many hosts were tried too
 */
public record FailureImpact(
        List<NodeId> nodes, List<VmSpec> homeless, List<VmSpec> barred, long memoryFree, boolean isExhaustive) {

    public FailureImpact {
        nodes = List.copyOf(nodes);
        homeless = List.copyOf(homeless);
        barred = List.copyOf(barred);
    }

    /** Returns the memory of the VMs that would find no room, in bytes. */
    public long homelessMemory() {
        return homeless.stream().mapToLong(VmSpec::memory).sum();
    }
}
