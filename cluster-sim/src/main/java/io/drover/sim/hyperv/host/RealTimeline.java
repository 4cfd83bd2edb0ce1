package io.drover.sim.hyperv.host;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A timeline that runs in real time or faster. It owns a thread until it is closed. Callers run the due events too: that
 * thread queues for the site lock behind them, so under many calls a job of half a second would last for seconds.
 */
public final class RealTimeline implements Timeline {
    private static final Logger LOG = System.getLogger(RealTimeline.class.getName());

    private final Object lock;
    private final double speed;
    private final Instant begunAt;
    private final long begunNanos = System.nanoTime();
    private final Events events = new Events();
    private final ScheduledThreadPoolExecutor thread;

    /**
     * Starts at the current time.
     *
     * @param lock the site lock
     * @param speed emulated seconds per real second
     */
    public RealTimeline(Object lock, double speed) {
        this.lock = lock;
        this.speed = speed;
        this.begunAt = Instant.ofEpochMilli(System.currentTimeMillis());
        this.thread = new ScheduledThreadPoolExecutor(1, task -> {
            Thread made = new Thread(task, "hyperv-timeline");
            made.setDaemon(true);
            return made;
        });
    }

    @Override
    public Instant instant() {
        return begunAt.plusNanos((long) ((System.nanoTime() - begunNanos) * speed));
    }

    @Override
    public void after(Duration delay, Runnable what) {
        synchronized (lock) {
            if (!thread.isShutdown()) {
                events.add(instant().plus(delay), what);
                var _ = thread.schedule(this::catchUp, real(delay), TimeUnit.NANOSECONDS);
            }
        }
    }

    @Override
    public <T> T inTurn(Supplier<T> work) {
        synchronized (lock) {
            catchUp();
            return work.get();
        }
    }

    private void catchUp() {
        synchronized (lock) {
            events.takeUntil(instant(), RealTimeline::run);
        }
    }

    private static void run(Events.Event event) {
        try {
            event.what().run();
        } catch (RuntimeException e) {
            LOG.log(Level.ERROR, "an event of an emulated host failed", e);
        }
    }

    /** Rounds up, so that the thread does not wake before its event is due. */
    private long real(Duration length) {
        return (long) Math.ceil(length.toNanos() / speed);
    }

    @Override
    public void await(Duration length) {
        try {
            TimeUnit.NANOSECONDS.sleep(real(length));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            thread.shutdownNow();
            events.clear();
        }
    }
}
