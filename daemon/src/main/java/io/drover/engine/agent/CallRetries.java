package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;
import java.time.Instant;

/** Paces the calls for one guest that are repeated until they help. */
final class CallRetries {
    private static final BackOff DISKS = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(16));

    /** A copy that must not run may be running beside the real guest, so the first retries come at once. */
    private static final BackOff COPY = new BackOff(Duration.ofMillis(50), Duration.ofSeconds(2));

    private final Repetition diskTries = new Repetition(DISKS);
    private int copyTries;

    /** Notes that a stalled guest tries its disks. Tries that follow each other closely come more and more slowly. */
    void triesDisks(Instant now) {
        if (diskTries.dueAt().isBefore(now.minus(DISKS.longest()))) {
            diskTries.reset();
        }
        diskTries.tried(now);
    }

    Instant diskTryAt() {
        return diskTries.dueAt();
    }

    /** Notes that a copy could not be turned off, and returns the pause before the next try. */
    Duration copyNotStopped() {
        return COPY.after(++copyTries);
    }

    void callSucceeded() {
        copyTries = 0;
    }
}
