package io.drover.engine.history;

import io.drover.model.event.Event;
import io.drover.model.event.Topic;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives each event of one agent its incident, at the moment when it is logged. Not thread-safe.
 *
 * <ul>
 *   <li>A host's first trouble opens an incident, which closes when the host is back or all its troubles have ended.
 *   <li>A host that loses contact or storage while another's is still in question joins that host's incident.
 *   <li>The guests that this agent stops for one loss of its lease share an incident.
 *   <li>Any other stop of a guest opens an incident of its own.
 * </ul>
 */
public final class OpenIncidents {
    /** By the host's name. */
    private final Map<String, Open> hosts = new LinkedHashMap<>();

    private Optional<String> lostLease = Optional.empty();

    private enum Trouble {
        /** The host is silent, and nothing is decided yet. */
        CONTACT,
        /** The host is fenced, or its VMs have gone down. */
        LOSS,
        STORAGE,
        HEALTH,
        EVACUATION
    }

    private record Open(String id, Set<Trouble> troubles) {}

    /** Returns the event with its incident, if it has one. Takes the events in their order. */
    public Event place(Event event) {
        return incidentOf(event).map(event::in).orElse(event);
    }

    private Optional<String> incidentOf(Event event) {
        String subject = event.reason().subject();
        boolean isBad = IncidentSigns.isBad(event);
        if (IncidentSigns.isReturn(event) || event.reason().topic() == Topic.MIGRATION) {
            lostLease = Optional.empty();
        }
        return switch (event.reason().kind()) {
            // A survivor may have seen roles go down before it is sure that the quorum is lost.
            case QUORUM_LOST ->
                hosts.values().stream()
                        .filter(open -> open.troubles.contains(Trouble.LOSS))
                        .map(Open::id)
                        .findFirst()
                        .or(() -> Optional.of(begin(subject, Trouble.CONTACT, event)));
            case NODE_ISOLATED, FENCING -> Optional.of(begin(subject, Trouble.CONTACT, event));
            case NODE_FENCED -> Optional.of(begin(subject, Trouble.LOSS, event));
            case VM_LOST_ITS_HOST -> Optional.of(begin(event.host().value(), Trouble.LOSS, event));
            case VM_STOPPED_FOR_FAILING_HOST ->
                Optional.of(idOf(event.host().value()).orElse(event.id()));
            case OTHER_VM_LOST -> idOf(event.host().value());
            case NODE_STATE_CHANGED -> isBad ? idOf(subject) : comeBack(subject);
            case STORAGE_LOST -> Optional.of(begin(subject, Trouble.STORAGE, event));
            case STORAGE_REACHED -> end(subject, Trouble.STORAGE);
            case HEALTH, HARDWARE_FAULT ->
                isBad ? Optional.of(begin(subject, Trouble.HEALTH, event)) : end(subject, Trouble.HEALTH);
            case EVACUATION_BEGUN -> Optional.of(begin(subject, Trouble.EVACUATION, event));
            case EVACUATION -> idOf(subject).or(() -> alone(event));
            case EVACUATION_ENDED -> end(subject, Trouble.EVACUATION).or(() -> alone(event));
            case NODE_REMOVED -> Optional.ofNullable(hosts.remove(subject)).map(Open::id);
            case QUORUM_REGAINED, COORDINATOR_RESIGNED -> closeAll(subject);
            case VM_PAUSED_FOR_LEASE, VM_TURNED_OFF_FOR_LEASE -> {
                lostLease = lostLease.or(() -> Optional.of(event.id()));
                yield lostLease;
            }
            default -> alone(event);
        };
    }

    private static Optional<String> alone(Event event) {
        return Optional.of(event).filter(IncidentSigns::isFailure).map(Event::id);
    }

    private Optional<String> idOf(String host) {
        return Optional.ofNullable(hosts.get(host)).map(Open::id);
    }

    private String begin(String host, Trouble trouble, Event event) {
        Open open = hosts.get(host);
        if (open == null) {
            open = new Open(sharedWith(trouble).orElse(event.id()), EnumSet.noneOf(Trouble.class));
            hosts.put(host, open);
        }
        open.troubles.add(trouble);
        if (open.troubles.contains(Trouble.LOSS)) {
            open.troubles.remove(Trouble.CONTACT);
        }
        return open.id;
    }

    /** Returns the incident of another host that probably has the same cause. */
    private Optional<String> sharedWith(Trouble trouble) {
        Trouble shared = trouble == Trouble.LOSS ? Trouble.CONTACT : trouble;
        return hosts.values().stream()
                .filter(other ->
                        (shared == Trouble.CONTACT || shared == Trouble.STORAGE) && other.troubles.contains(shared))
                .map(Open::id)
                .findFirst();
    }

    private Optional<String> end(String host, Trouble trouble) {
        Optional<String> id = idOf(host);
        hosts.computeIfPresent(
                host, (_, open) -> open.troubles.remove(trouble) && open.troubles.isEmpty() ? null : open);
        return id;
    }

    /** A lost host begins anew. Warnings that outlast a short silence may still announce a failure. */
    private Optional<String> comeBack(String host) {
        Open open = hosts.get(host);
        if (open == null || !open.troubles.contains(Trouble.LOSS)) {
            return end(host, Trouble.CONTACT);
        }
        hosts.remove(host);
        return Optional.of(open.id);
    }

    /** Another node takes over, so this one would never learn of these incidents' ends. */
    private Optional<String> closeAll(String self) {
        Optional<String> own = idOf(self);
        hosts.clear();
        return own;
    }
}
