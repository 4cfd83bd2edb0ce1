package io.drover.engine.history;

import io.drover.model.event.OutageCause;
import java.time.Instant;
import java.util.Optional;

/** Remembers why a VM was stopped on purpose, for as long as that explains its being down. Not thread-safe. */
final class StopIntent {
    private Optional<OutageCause> cause = Optional.empty();
    private Instant seenAt = Instant.MIN;

    /** Takes what a view shows. Without one, the last cause lasts for {@link LapseTracker#START_TIME}. */
    void observe(Optional<OutageCause> found, Instant now) {
        if (found.isPresent()) {
            cause = found;
            seenAt = now;
        } else if (now.isAfter(seenAt.plus(LapseTracker.START_TIME))) {
            end();
        }
    }

    void workedAt(Instant at) {
        if (seenAt.isBefore(at)) {
            end();
        }
    }

    void end() {
        cause = Optional.empty();
    }

    Optional<OutageCause> cause() {
        return cause;
    }
}
