package io.drover.platform.polling;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Blocks the calling thread. An interruption ends each wait, and the thread stays interrupted. */
public final class Poll {
    private Poll() {}

    /**
     * Checks a condition at once, and then after each interval.
     *
     * @return whether it holds; false if it did not when the limit had passed, or the thread was interrupted
     */
    public static boolean until(BooleanSupplier condition, Duration limit, Duration interval) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end >= 0 || !pause(interval)) {
                return false;
            }
        }
        return true;
    }

    /** Waits between two attempts of a loop that {@link #until} cannot express. Returns false if the thread is interrupted. */
    public static boolean pause(Duration interval) {
        long end = System.nanoTime() + interval.toNanos();
        for (long left = interval.toNanos(); left > 0 && !isInterrupted(); left = end - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return !isInterrupted();
    }

    private static boolean isInterrupted() {
        return Thread.currentThread().isInterrupted();
    }
}
