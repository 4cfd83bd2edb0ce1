package io.drover.api.history;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Merges events from several sources, drops duplicates and keeps the newest. An event is identified by its time,
 * origin and sequence number. The time is needed because a host reuses numbers after it is replaced, or loses the end
 * of its journal in a power cut. Thread-safe.
 */
public final class NewestEvents {
    private static final Comparator<Event> OLDEST_FIRST = Comparator.comparing(NewestEvents::time)
            .thenComparing(Event::getOrigin)
            .thenComparingLong(Event::getSequence);

    private final TreeSet<Event> events = new TreeSet<>(OLDEST_FIRST);
    private final int limit;

    /** Keeps up to {@code limit} events, which must be at least 1. */
    public NewestEvents(int limit) {
        this.limit = limit;
    }

    public synchronized void add(Event event) {
        events.add(event);
        if (events.size() > limit) {
            events.pollFirst();
        }
    }

    /** Returns the events, oldest first. */
    public synchronized List<Event> toList() {
        return List.copyOf(events);
    }

    /** Returns the time before which no event can be among the newest; empty while there is room for any. */
    public synchronized Optional<Instant> cutOff() {
        return events.size() < limit ? Optional.empty() : Optional.of(time(events.first()));
    }

    static Instant time(Event event) {
        return Times.fromProto(event.getAt());
    }
}
