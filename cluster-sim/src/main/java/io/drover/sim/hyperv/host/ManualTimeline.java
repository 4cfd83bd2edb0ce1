package io.drover.sim.hyperv.host;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** A timeline that a test advances. Thread-safe. */
public final class ManualTimeline implements Timeline {
    private final Object lock;
    private final Events events = new Events();
    private Instant now;

    /**
     * Creates a stopped timeline.
     *
     * @param lock the site lock
     */
    public ManualTimeline(Object lock, Instant begin) {
        this.lock = lock;
        this.now = begin;
    }

    @Override
    public Instant instant() {
        synchronized (lock) {
            return now;
        }
    }

    @Override
    public void after(Duration delay, Runnable what) {
        synchronized (lock) {
            events.add(now.plus(delay), what);
        }
    }

    /** Runs no event, because only {@link #advance} reaches one. */
    @Override
    public <T> T inTurn(Supplier<T> work) {
        synchronized (lock) {
            return work.get();
        }
    }

    /** Advances time and runs the events that fall due. */
    public void advance(Duration length) {
        synchronized (lock) {
            Instant end = now.plus(length);
            events.takeUntil(end, next -> {
                now = next.at();
                next.what().run();
            });
            now = end;
        }
    }

    @Override
    public void await(Duration length) {
        CountDownLatch passed = new CountDownLatch(1);
        after(length, passed::countDown);
        try {
            passed.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            events.clear();
        }
    }
}
