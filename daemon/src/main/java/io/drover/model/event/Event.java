package io.drover.model.event;

import io.drover.model.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * An entry in the cluster's history.
 *
 * @param at the time by the origin's clock
 * @param origin the node that recorded it
 * @param sequence counts the origin's events since its agent was installed
 * @param reason what happened
 * @param incident the incident that it opens or belongs to
 */
public record Event(Instant at, NodeId origin, long sequence, Reason reason, Optional<String> incident) {
    /** Creates an event outside any incident. */
    public Event(Instant at, NodeId origin, long sequence, Reason reason) {
        this(at, origin, sequence, reason, Optional.empty());
    }

    /** Returns the identity of an incident that this event opens. */
    public String id() {
        return origin + "-" + sequence;
    }

    /** Returns a copy that belongs to an incident. */
    public Event in(String incident) {
        return new Event(at, origin, sequence, reason, Optional.of(incident));
    }

    /** Returns where a VM stopped or went on. */
    public NodeId host() {
        return reason.host().orElse(origin);
    }
}
