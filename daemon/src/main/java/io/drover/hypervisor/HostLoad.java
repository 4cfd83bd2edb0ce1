package io.drover.hypervisor;

import io.drover.model.VmId;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How busy a host is.
 *
 * @param memoryFree bytes that new guests could have now, before any reserve
 * @param cpuLoad 0 to 1
 * @param networks the virtual switches that it has now; empty if only {@link HostFacts} says
 * @param guestLoads the processors that each guest keeps busy
 */
public record HostLoad(long memoryFree, double cpuLoad, Optional<List<String>> networks, Map<VmId, Double> guestLoads) {
    /** Creates the load of a host that lists neither its switches nor the loads of its guests. */
    public HostLoad(long memoryFree, double cpuLoad) {
        this(memoryFree, cpuLoad, Optional.empty(), Map.of());
    }
}
