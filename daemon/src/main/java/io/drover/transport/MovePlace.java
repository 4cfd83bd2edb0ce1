package io.drover.transport;

import io.drover.coordination.RecordStore;
import io.drover.engine.migration.MigrationOffer;
import io.drover.engine.migration.Refusal;
import io.drover.hypervisor.FileMoveChecks;
import io.drover.hypervisor.HostFacts;
import io.drover.hypervisor.Hypervisor;
import io.drover.model.NodeId;
import io.drover.model.vm.StoragePlan;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * What a node needs to ask and answer questions about prospective moves. Thread-safe.
 *
 * @param hypervisor this host's hypervisor
 * @param worker runs blocking calls
 */
public record MovePlace(
        RecordStore records, Hypervisor hypervisor, FileMoveChecks files, Executor worker, Knowledge node) {
    /** Queries on the local node. */
    public interface Knowledge {
        NodeId self();

        /** Returns the host:port of another node's agent, or empty if it has no session. */
        Optional<String> address(NodeId node);

        HostFacts facts();

        /** Returns every objection to a hypothetical offer. */
        CompletionStage<List<Refusal>> examine(MigrationOffer offer, StoragePlan plan);
    }
}
