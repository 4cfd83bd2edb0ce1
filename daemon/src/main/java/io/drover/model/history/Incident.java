package io.drover.model.history;

import io.drover.model.event.Event;
import java.util.List;

/**
 * One failure, with all that it has caused.
 *
 * @param ids the identities that its events carry, of which the first is its own. Each node that noticed the failure gave
 *     it one
 * @param events its warnings and errors, oldest first; at least one is a failure
 * @param outages those that the uptime history has recorded
 */
public record Incident(List<String> ids, List<Event> events, List<Outage> outages) {
    public Incident {
        ids = List.copyOf(ids);
        events = List.copyOf(events);
        outages = List.copyOf(outages);
    }

    public String id() {
        return ids.getFirst();
    }
}
