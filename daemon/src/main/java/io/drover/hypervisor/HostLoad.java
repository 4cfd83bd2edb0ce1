package io.drover.hypervisor;

import java.util.List;
import java.util.Optional;

/**
 * How busy a host is.
 *
 * @param memoryFree bytes that new guests could have now, before any reserve
 * @param cpuLoad 0 to 1
 * @param networks the virtual switches that it has now; empty if only {@link HostFacts} says
 */
public record HostLoad(long memoryFree, double cpuLoad, Optional<List<String>> networks) {
    /** Creates the load of a host whose switches are too costly to list every second. */
    public HostLoad(long memoryFree, double cpuLoad) {
        this(memoryFree, cpuLoad, Optional.empty());
    }
}
