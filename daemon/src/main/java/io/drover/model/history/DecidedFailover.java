package io.drover.model.history;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The cluster has taken a VM from a failed host, or has failed it over to its replica.
 *
 * @param host the one that the VM has left
 * @param hostLostAt when that host was fenced, which identifies its loss; empty up to release 0.8.0
 * @param safeUntil the time after which writes may be missing from the replica; empty if unknown
 * @param unreplicatedDisks the disks that were left out of the replication
 */
@RecordBuilder
public record DecidedFailover(
        String vm,
        Instant at,
        String host,
        Optional<Instant> hostLostAt,
        boolean wasHighlyAvailable,
        boolean isToReplica,
        Optional<Instant> safeUntil,
        List<String> unreplicatedDisks)
        implements VmFact, DecidedFailoverBuilder.With {
    public DecidedFailover {
        unreplicatedDisks = List.copyOf(unreplicatedDisks);
    }
}
