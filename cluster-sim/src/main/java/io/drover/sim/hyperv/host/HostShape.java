package io.drover.sim.hyperv.host;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * A host's identity and hardware.
 *
 * @param name in upper case, without the domain
 * @param domain such as {@code drover.test}
 * @param memoryMib the physical memory
 * @param numaNodes how many nodes share the memory and processors
 * @param logicalProcessors the total across all nodes
 * @param features the processor features, one bit each
 * @param migrationAddress the address of the migration listener
 * @param switches the names of the virtual switches
 */
@RecordBuilder
public record HostShape(
        String name,
        String domain,
        long memoryMib,
        int numaNodes,
        int logicalProcessors,
        long features,
        String migrationAddress,
        List<String> switches) {
    /** MiB that the host needs for itself. */
    public static final long OWN_MEMORY_MIB = 2048;

    public HostShape {
        switches = List.copyOf(switches);
    }

    /** Name and domain, in lower case. */
    public String fqdn() {
        return name.toLowerCase(java.util.Locale.ROOT) + "." + domain;
    }

    /** Returns whether this name or address refers to the host. */
    public boolean isMeantBy(String text) {
        return text.equalsIgnoreCase(name) || text.equalsIgnoreCase(fqdn()) || text.equals(migrationAddress);
    }
}
