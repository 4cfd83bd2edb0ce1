package io.drover.engine.lease;

import java.time.Duration;

/**
 * Converts durations between two monotonic clocks, each at most {@code ppm} parts per million fast or slow.
 *
 * @param ppm the bound for each clock, from 0 to 100,000
 */
public record Drift(int ppm) {
    private static final long MILLION = 1_000_000;

    /** Returns the longest that another clock's duration can be on ours, rounded up to microseconds. */
    public Duration longest(Duration theirs) {
        long micros = theirs.toNanos() / 1_000 + 1;
        return Duration.ofNanos((share(micros, MILLION + ppm, MILLION - ppm) + 1) * 1_000);
    }

    /**
     * Converts an offset from now on another clock to the latest it can be on ours: a future time is as distant as
     * possible, and a past time as recent as possible.
     *
     * @param theirs negative for a past time
     */
    public Duration latest(Duration theirs) {
        return theirs.isNegative() ? shortest(theirs.negated()).negated() : longest(theirs);
    }

    /** Returns the shortest that another clock's duration can be on ours, rounded down to microseconds. */
    public Duration shortest(Duration theirs) {
        long micros = theirs.toNanos() / 1_000;
        return Duration.ofNanos(Math.max(0, share(micros, MILLION - ppm, MILLION + ppm) - 1) * 1_000);
    }

    /** Returns {@code length * part / whole}, rounded down. Divides first, because years would overflow. */
    private static long share(long length, long part, long whole) {
        return length / whole * part + length % whole * part / whole;
    }
}
