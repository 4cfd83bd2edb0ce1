package io.drover.sim.hyperv;

import io.drover.model.TimeOrder;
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
    /** A poll is not hastened to a shorter real interval than this, which would only cost processor time. */
    private static final Duration LEAST_REST = Duration.ofMillis(50);

    private final Timeline hosts;
    private final double speed;
    private final AtomicLong skippedNs = new AtomicLong();

    /** Takes the hosts' seconds per real second. */
    HostsClock(Timeline hosts, double speed) {
        this.speed = speed;
        this.hosts = hosts;
    }

    @Override
    public long nanos() {
        return SYSTEM.nanos() + skippedNs.get();
    }

    @Override
    public boolean sleep(Duration asked) {
        long leastNs = (long) (TimeOrder.shorter(asked, LEAST_REST).toNanos() * speed);
        Duration length = TimeOrder.longer(asked, Duration.ofNanos(leastNs));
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
