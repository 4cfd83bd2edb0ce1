package io.drover.platform.polling;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Measures time that never jumps, and waits for it to pass. An interruption ends each wait, and the thread stays
 * interrupted. Thread-safe.
 */
public interface MonotonicClock {
    /** The clock of this process. */
    MonotonicClock SYSTEM = new MonotonicClock() {
        @Override
        public long nanos() {
            return System.nanoTime();
        }

        @Override
        public boolean sleep(Duration length) {
            Deadline end = in(length);
            while (!end.isOver() && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(end.remainingNs());
            }
            return !Thread.currentThread().isInterrupted();
        }
    };

    /** Returns the present reading, in nanoseconds. Only the difference of two readings means anything. */
    long nanos();

    /** Blocks for at least so long. Returns false if the thread is interrupted. */
    @CanIgnoreReturnValue
    boolean sleep(Duration length);

    /** Returns the time that has passed since a reading of {@link #nanos}. */
    default Duration since(long reading) {
        return Duration.ofNanos(nanos() - reading);
    }

    /** Returns the deadline this far from now. */
    default Deadline in(Duration limit) {
        return new Deadline(this, limit);
    }

    /**
     * Checks a condition at once, and then after each interval.
     *
     * @return whether it holds; false if it did not when the limit had passed, or the thread was interrupted
     */
    default boolean until(BooleanSupplier condition, Duration limit, Duration interval) {
        Deadline end = in(limit);
        while (!condition.getAsBoolean()) {
            if (end.isOver() || !sleep(interval)) {
                return false;
            }
        }
        return true;
    }
}
