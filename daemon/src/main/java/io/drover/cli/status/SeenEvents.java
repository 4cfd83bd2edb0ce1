package io.drover.cli.status;

import io.drover.cli.output.Quantities;
import io.drover.proto.v1.Event;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognizes the events that a reopened stream repeats. An event is new if it has a later time or a higher number than
 * each event seen from its origin. Neither is enough alone: clocks are set back, and a replaced host starts again at
 * number 1. Use from one thread.
 */
public final class SeenEvents {
    /** For each origin, its last event and the last one before each such restart of its clock or its numbers. */
    private final Map<String, List<Event>> latest = new HashMap<>();

    /** Remembers an event, and returns whether it is new. */
    public boolean add(Event event) {
        List<Event> seen = latest.computeIfAbsent(event.getOrigin(), origin -> new ArrayList<>());
        if (seen.stream().anyMatch(other -> covers(other, event))) {
            return false;
        }
        seen.removeIf(other -> covers(event, other));
        seen.add(event);
        return true;
    }

    private static boolean covers(Event later, Event earlier) {
        return later.getSequence() >= earlier.getSequence()
                && !Quantities.instant(later.getAt()).isBefore(Quantities.instant(earlier.getAt()));
    }
}
