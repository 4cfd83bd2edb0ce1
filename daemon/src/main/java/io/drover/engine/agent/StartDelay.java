package io.drover.engine.agent;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The short time that a VM's first start here gives the coordinator and the file server to close the former host's handles. */
final class StartDelay {
    private static final Duration LENGTH = Duration.ofSeconds(2);

    private boolean isOver;
    private Optional<Instant> endsAt = Optional.empty();

    void begin(Instant now) {
        endsAt = Optional.of(endsAt(now));
    }

    void end() {
        isOver = true;
    }

    /** Returns whether a start has been due, even if it no longer waits. */
    boolean hasBegun() {
        return endsAt.isPresent();
    }

    boolean isOver() {
        return isOver;
    }

    /** Returns when it ends, or would end if it began now. */
    Instant endsAt(Instant now) {
        return endsAt.orElseGet(() -> now.plus(LENGTH));
    }
}
