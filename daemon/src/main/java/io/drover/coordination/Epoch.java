package io.drover.coordination;

import io.drover.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * Identifies the coordinator and when it took over.
 *
 * @param number increases with each coordinator; every coordinator write is conditional on it
 * @param since when it took over, by its own clock; for display only
 * @param recordsSince when the first coordinator of these records took over, which distinguishes them from records
 *     recreated after a loss; {@code Instant.EPOCH} if unknown
 */
public record Epoch(long number, NodeId coordinator, Instant since, Instant recordsSince) {
    /**
     * Returns the next epoch.
     *
     * @param before the last stored epoch; empty if these records have had none
     */
    public static Epoch after(Optional<Epoch> before, long number, NodeId coordinator, Instant now) {
        Instant recordsSince =
                before.map(Epoch::recordsSince).filter(Instant.EPOCH::isBefore).orElse(now);
        return new Epoch(number, coordinator, now, recordsSince);
    }
}
