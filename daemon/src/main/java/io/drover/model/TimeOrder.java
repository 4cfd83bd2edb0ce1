package io.drover.model;

import java.time.Duration;
import java.time.Instant;

/** Picks one of two instants or durations. */
public final class TimeOrder {
    private TimeOrder() {}

    /** Returns the earlier instant. */
    public static Instant earlier(Instant one, Instant other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns the later instant. */
    public static Instant later(Instant one, Instant other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Returns the shorter duration. */
    public static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns the longer duration. */
    public static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) > 0 ? one : other;
    }

    /** Halves a length of up to 292 years. {@link Duration#dividedBy} calculates with decimals, which is slow. */
    public static Duration half(Duration length) {
        return Duration.ofNanos(length.toNanos() / 2);
    }
}
