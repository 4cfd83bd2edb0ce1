package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.time.Instant;
import java.util.Optional;

/**
 * One VM's failover, as the history has it.
 *
 * @param host the one that the VM has left
 * @param since when the guest stopped
 * @param decidedAt when the cluster took the VM from that host, or chose its replica
 * @param wasHighlyAvailable whether the cluster was to restart it by itself
 * @param replicaLoss present if the VM has failed over to its replica
 * @param isOver whether its outage has ended
 * @param backOn where it worked again; empty until then, and if it was stopped or removed first
 */
public record RecordedFailover(
        VmId vm,
        NodeId host,
        Instant since,
        Instant decidedAt,
        boolean wasHighlyAvailable,
        Optional<ReplicaOutcome.Loss> replicaLoss,
        boolean isOver,
        Optional<NodeId> backOn) {

    public boolean isToReplica() {
        return replicaLoss.isPresent();
    }
}
