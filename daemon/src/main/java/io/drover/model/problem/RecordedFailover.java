package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * One VM's failover, as the history has it.
 *
 * @param host the one that the VM has left
 * @param hostLostAt when that host was fenced; empty if that was not recorded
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
        Optional<Instant> hostLostAt,
        Instant since,
        Instant decidedAt,
        boolean wasHighlyAvailable,
        Optional<ReplicaOutcome.Loss> replicaLoss,
        boolean isOver,
        Optional<NodeId> backOn) {

    /** Releases up to 0.8.0 did not record which loss a failover belonged to, and took those within this time for one. */
    private static final Duration TOGETHER = Duration.ofMinutes(1);

    /** Returns whether a later failover is of the same kind, and after the same loss of a host. */
    public boolean isJoinedBy(RecordedFailover later) {
        boolean isSameLoss = (hostLostAt.isPresent() && later.hostLostAt.isPresent())
                ? hostLostAt.equals(later.hostLostAt)
                : later.since.isBefore(since.plus(TOGETHER));
        return host.equals(later.host) && isToReplica() == later.isToReplica() && isSameLoss;
    }

    public boolean isToReplica() {
        return replicaLoss.isPresent();
    }
}
