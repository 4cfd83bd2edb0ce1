package io.drover.fencing;

import java.time.Duration;

/** A deadline on the process's own clock. Immutable and thread-safe. */
public final class FencingDeadline {
    private final long endsAtNanos;

    private FencingDeadline(long endsAtNanos) {
        this.endsAtNanos = endsAtNanos;
    }

    /** Returns a deadline this far from now. */
    public static FencingDeadline after(Duration limit) {
        return new FencingDeadline(System.nanoTime() + limit.toNanos());
    }

    /** Returns the time left, or zero once the deadline has passed. */
    public Duration remaining() {
        return Duration.ofNanos(Math.max(0, endsAtNanos - System.nanoTime()));
    }

    public boolean isPassed() {
        return endsAtNanos - System.nanoTime() <= 0;
    }
}
