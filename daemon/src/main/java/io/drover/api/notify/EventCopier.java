package io.drover.api.notify;

import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Copies events to a system log on a thread of its own. Thread-safe, and never blocks the caller. */
public final class EventCopier implements Consumer<Reason>, AutoCloseable {
    static final int QUEUE_MAX = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(EventCopier.class);

    private final String name;
    private final SystemLog log;
    private final InstantSource clock;
    private final ThreadPoolExecutor writer;
    private final AtomicLong dropped = new AtomicLong();
    private boolean isFailing;

    /** Starts its thread with the first event. */
    public EventCopier(String name, SystemLog log, InstantSource clock) {
        this.name = name;
        this.log = log;
        this.clock = clock;
        this.writer = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUE_MAX),
                Thread.ofPlatform().name("drover-" + name).daemon().factory(),
                (task, full) -> dropped.incrementAndGet());
    }

    @Override
    public void accept(Reason reason) {
        Instant at = clock.instant();
        writer.execute(() -> write(at, reason));
    }

    private void write(Instant at, Reason reason) {
        try {
            log.write(at, reason);
            isFailing = false;
            long missing = writer.getQueue().isEmpty() ? dropped.getAndSet(0) : 0;
            if (missing > 0) {
                log.write(
                        at, Reason.of(Severity.WARNING, EventKind.OPERATION, "events", missing + " are missing here"));
            }
        } catch (IOException e) {
            dropped.incrementAndGet();
            if (!isFailing) {
                LOG.warn("events do not reach {}: {}", name, e.toString());
            }
            isFailing = true;
        }
    }

    /** Waits up to a second for the last events. */
    @Override
    public void close() {
        writer.shutdown();
        try {
            writer.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
