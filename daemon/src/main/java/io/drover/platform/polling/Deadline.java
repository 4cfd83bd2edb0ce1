package io.drover.platform.polling;

import java.time.Duration;

/** The end of a time limit on a {@link MonotonicClock}. Immutable. */
public final class Deadline {
    private final MonotonicClock clock;
    private final Duration whole;
    private final long endNs;

    Deadline(MonotonicClock clock, Duration limit) {
        this.clock = clock;
        this.whole = limit;
        this.endNs = clock.nanos() + limit.toNanos();
    }

    /** Returns the limit with which it began. */
    public Duration whole() {
        return whole;
    }

    /** Returns this deadline, or the one this far from now if that is sooner. */
    public Deadline atMost(Duration limit) {
        return limit.compareTo(remaining()) < 0 ? clock.in(limit) : this;
    }

    /** Returns the time left, or zero once it is over. */
    public Duration remaining() {
        return Duration.ofNanos(remainingNs());
    }

    /** Like {@link #remaining}, in nanoseconds. */
    public long remainingNs() {
        return Math.max(0, endNs - clock.nanos());
    }

    public boolean isOver() {
        return remainingNs() == 0;
    }
}
