package io.drover.sim.hyperv;

import io.drover.platform.polling.MonotonicClock;
import io.drover.sim.hyperv.host.Timeline;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A clock whose sleep ends as soon as its length has passed for the emulated hosts. The rest of the sleep is skipped, once
 * for all that overlap. Work counts only with its real length, so a busy machine does not use up a time limit.
 */
final class HostsClock implements MonotonicClock {
    private final Timeline hosts;
    private final AtomicLong skippedNs = new AtomicLong();

    HostsClock(Timeline hosts) {
        this.hosts = hosts;
    }

    @Override
    public long nanos() {
        return SYSTEM.nanos() + skippedNs.get();
    }

    @Override
    public boolean sleep(Duration length) {
        long end = nanos() + length.toNanos();
        CountDownLatch passed = new CountDownLatch(1);
        hosts.after(length, passed::countDown);
        try {
            boolean _ = passed.await(length.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        skippedNs.accumulateAndGet(end - SYSTEM.nanos(), Math::max);
        return true;
    }
}
