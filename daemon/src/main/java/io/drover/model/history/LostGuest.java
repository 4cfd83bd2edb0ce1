package io.drover.model.history;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A Windows cluster has given a role's host up, at a time when no coordinator watched the role.
 *
 * @param at when that became known
 * @param hostAliveUntil the host's last sign of life, before which it cannot have failed
 */
@RecordBuilder
public record LostGuest(String vm, String host, Instant at, Optional<Instant> hostAliveUntil)
        implements VmFact, LostGuestBuilder.With {
    /** Returns this loss by a clock that is ahead by so much. */
    public LostGuest shifted(Duration by) {
        return new LostGuest(vm, host, at.plus(by), hostAliveUntil.map(time -> time.plus(by)));
    }
}
