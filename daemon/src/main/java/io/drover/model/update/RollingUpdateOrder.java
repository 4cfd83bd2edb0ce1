package io.drover.model.update;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What somebody has asked of a rolling update that the cluster leads. It names no command.
 *
 * @param requestId of the request that has made it; may be empty
 * @param at when the run begins
 * @param until no host is begun and no guest is stopped after this
 * @param maxFailures the run stops when more hosts than this have failed
 * @param limit the longest time for a command, for a drain and for each wait
 */
@RecordBuilder
public record RollingUpdateOrder(
        String actor,
        String requestId,
        Instant at,
        Optional<Instant> until,
        DrainPolicy policy,
        int maxFailures,
        Duration limit)
        implements RollingUpdateOrderBuilder.With {
    /** Tells this run from earlier ones, also to the agents that run its commands. */
    public long id() {
        return at.toEpochMilli();
    }
}
