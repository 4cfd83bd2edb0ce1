package io.drover.hyperv.wsman;

import java.time.Duration;

/** A call's deadline on the monotonic clock. */
final class Deadline {
    private final Duration whole;
    private final long endNs;

    private Deadline(Duration whole, long endNs) {
        this.whole = whole;
        this.endNs = endNs;
    }

    static Deadline in(Duration within) {
        if (within.isNegative() || within.isZero()) {
            throw new IllegalArgumentException("time for a call " + within + " (expected: > PT0S)");
        }
        return new Deadline(within, System.nanoTime() + within.toNanos());
    }

    /** Returns this deadline, capped at the given time from now. */
    Deadline atMost(Duration limit) {
        long limitNs = System.nanoTime() + limit.toNanos();
        return limitNs - endNs < 0 ? new Deadline(limit, limitNs) : this;
    }

    /** Returns the time left, or 0 once expired. */
    long remainingNs() {
        return Math.max(0, endNs - System.nanoTime());
    }

    boolean isOver() {
        return remainingNs() == 0;
    }

    /** Returns the original timeout. */
    Duration whole() {
        return whole;
    }
}
