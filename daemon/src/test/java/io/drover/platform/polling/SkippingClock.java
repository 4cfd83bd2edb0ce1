package io.drover.platform.polling;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** A clock that begins at zero, and moves only by sleeps, which end at once. */
public final class SkippingClock implements MonotonicClock {
    private final AtomicLong now = new AtomicLong();

    @Override
    public long nanos() {
        return now.get();
    }

    @Override
    public boolean sleep(Duration length) {
        now.addAndGet(length.toNanos());
        return !Thread.currentThread().isInterrupted();
    }
}
