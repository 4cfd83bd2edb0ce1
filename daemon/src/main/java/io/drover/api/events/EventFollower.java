package io.drover.api.events;

import io.drover.model.event.Event;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A reader that consumes live events at its own pace. If more than {@link #WAITING_MAX} are queued, the newest are
 * dropped, and the reader gets a count in their place. Thread-safe.
 */
public final class EventFollower implements AutoCloseable {
    /** The most events queued for the reader. */
    public static final int WAITING_MAX = 1_000;

    private final Backlog backlog;
    private final Runnable available;
    private final Consumer<EventFollower> whenClosed;
    private final ArrayDeque<Notice> waiting = new ArrayDeque<>();
    private long lost;

    EventFollower(Backlog backlog, Runnable available, Consumer<EventFollower> whenClosed) {
        this.backlog = backlog;
        this.available = available;
        this.whenClosed = whenClosed;
    }

    /** An item delivered to a follower. */
    public sealed interface Notice {
        /** An event has happened. */
        record Happened(Event event) implements Notice {}

        /** This many events were dropped here because the reader was too slow. */
        record Lost(long events) implements Notice {}
    }

    /** Whether {@link #poll} never waits for the disk, because the on-disk backlog has been consumed. */
    public boolean isInMemory() {
        return backlog.isInMemory();
    }

    /**
     * Returns the next notice, oldest first and starting with the backlog; empty if none is available. Call from one
     * thread at a time.
     */
    public Optional<Notice> poll() {
        Optional<Event> older = backlog.next();
        return older.isPresent() ? older.map(Notice.Happened::new) : present();
    }

    private synchronized Optional<Notice> present() {
        Notice next = waiting.poll();
        if (next == null && lost > 0) {
            next = new Notice.Lost(lost);
            lost = 0;
        }
        return Optional.ofNullable(next);
    }

    /** Stops following. Queued notices can still be polled. */
    @Override
    public void close() {
        whenClosed.accept(this);
    }

    /** Adds an event or counts it as lost. Call {@link #wake} afterwards. */
    synchronized void offer(Event event) {
        int needed = lost > 0 ? 2 : 1;
        if (waiting.size() + needed > WAITING_MAX) {
            lost++;
            return;
        }
        if (lost > 0) {
            waiting.add(new Notice.Lost(lost));
            lost = 0;
        }
        waiting.add(new Notice.Happened(event));
    }

    void wake() {
        available.run();
    }
}
