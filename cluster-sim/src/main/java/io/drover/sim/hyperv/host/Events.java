package io.drover.sim.hyperv.host;

import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/** The events of a timeline that have not run yet. Not thread-safe. */
final class Events {
    private final PriorityQueue<Event> waiting =
            new PriorityQueue<>(Comparator.comparing(Event::at).thenComparingLong(Event::number));
    private long count;

    /** An event. The number keeps those of one instant in the order in which they were added. */
    record Event(Instant at, long number, Runnable what) {}

    void add(Instant at, Runnable what) {
        waiting.add(new Event(at, count++, what));
    }

    /** Hands over the events up to an instant in their order, with those that are added meanwhile. */
    void takeUntil(Instant end, Consumer<Event> run) {
        while (!waiting.isEmpty() && !waiting.peek().at().isAfter(end)) {
            run.accept(waiting.remove());
        }
    }

    void clear() {
        waiting.clear();
    }
}
