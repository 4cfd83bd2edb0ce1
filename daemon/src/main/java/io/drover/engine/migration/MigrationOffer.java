package io.drover.engine.migration;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.vm.VmSpec;
import java.util.List;

/**
 * A source's offer to send a VM.
 *
 * @param generation the generation of the record the source is acting on
 * @param revision the revision of that record
 * @param operation the operation that requested the move
 * @param attempt the attempt number, from 1
 * @param transport hypervisor and transport, for example {@code qemu/tcp}
 * @param cpuFeatures processor features that the guest may rely on
 * @param machine machine type or configuration version
 */
public record MigrationOffer(
        VmSpec spec,
        long generation,
        long revision,
        NodeId source,
        OperationId operation,
        int attempt,
        String transport,
        List<String> cpuFeatures,
        String machine) {
    public MigrationOffer {
        cpuFeatures = List.copyOf(cpuFeatures);
    }
}
