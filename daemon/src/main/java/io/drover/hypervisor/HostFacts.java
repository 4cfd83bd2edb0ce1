package io.drover.hypervisor;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A host's capabilities.
 *
 * @param memory bytes that the hypervisor can give to guests
 * @param cpus logical processors
 * @param cpuFeatures processor features that guests may use, sorted
 * @param machine machine type or configuration version that guests get
 * @param transport hypervisor and transport of its migrations, for example {@code qemu/tcp}
 * @param networks names of its virtual switches
 * @param version version of the hypervisor
 * @param isQemu whether the hypervisor is QEMU, which takes a guest's machine from its record
 * @param bootedAt when the host has booted, by its own clock; empty if the hypervisor does not say
 */
@RecordBuilder
public record HostFacts(
        long memory,
        int cpus,
        List<String> cpuFeatures,
        String machine,
        String transport,
        List<String> networks,
        String version,
        boolean isQemu,
        Optional<Instant> bootedAt)
        implements HostFactsBuilder.With {
    public HostFacts {
        cpuFeatures = List.copyOf(cpuFeatures);
        networks = List.copyOf(networks);
    }

    /** Describes a host with another hypervisor than QEMU. */
    public HostFacts(
            long memory,
            int cpus,
            List<String> cpuFeatures,
            String machine,
            String transport,
            List<String> networks,
            String version) {
        this(memory, cpus, cpuFeatures, machine, transport, networks, version, false, Optional.empty());
    }
}
