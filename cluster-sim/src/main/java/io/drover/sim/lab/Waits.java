package io.drover.sim.lab;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Polls for conditions that have no event to wait on. An interrupt ends the wait with an exception. */
public final class Waits {
    private static final Duration PAUSE = Duration.ofMillis(25);

    private Waits() {}

    /**
     * Polls until the condition holds.
     *
     * @param what text for the error message
     * @throws IllegalStateException on timeout
     */
    static void until(String what, Duration limit, BooleanSupplier question) {
        until(what, PAUSE, limit, question);
    }

    /**
     * Polls until the condition holds.
     *
     * @param what text for the error message
     * @param pause time between polls
     * @return the {@link System#nanoTime} at which the condition was seen to hold
     * @throws IllegalStateException on timeout
     */
    @CanIgnoreReturnValue
    public static long until(String what, Duration pause, Duration limit, BooleanSupplier question) {
        if (!within(pause, limit, question)) {
            throw new IllegalStateException("waited " + limit.toSeconds() + " s in vain: " + what);
        }
        return System.nanoTime();
    }

    /** Polls until the condition holds. Returns false on timeout. */
    static boolean within(Duration limit, BooleanSupplier question) {
        return within(PAUSE, limit, question);
    }

    /** The same, with the given time between polls. */
    public static boolean within(Duration pause, Duration limit, BooleanSupplier question) {
        long end = System.nanoTime() + limit.toNanos();
        while (!question.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                return false;
            }
            pass(pause);
        }
        return true;
    }

    /** Sleeps. Use it only to wait for time itself, such as the next moment of a real-time scenario. */
    public static void pass(Duration length) {
        try {
            Thread.sleep(length.toMillis(), length.toNanosPart() % 1_000_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Returns the milliseconds since a {@link System#nanoTime} value. */
    public static double millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e6;
    }
}
