package io.drover.api;

import io.drover.model.event.EventKind;
import io.drover.model.event.Topic;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Adds the outages that no node could log to a list of events: those of VMs that stayed with a dead host, and those of a
 * power cut of all hosts. They come from the availability history. Pure.
 */
final class OutageEvents {
    /** Allows for the clocks of different nodes. */
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private OutageEvents() {}

    /** Returns the events and the added ones, oldest first. */
    static List<Event> addTo(List<Event> events, List<Lapse> hostOutages) {
        Map<String, List<Event>> failovers = events.stream()
                .filter(event -> event.getKind().equals(EventKind.VM_LOST_ITS_HOST.label()))
                .collect(Collectors.groupingBy(Event::getSubject));
        List<Event> all = new ArrayList<>(events);
        hostOutages.stream()
                .filter(outage -> failovers.getOrDefault(outage.getVm(), List.of()).stream()
                        .noneMatch(event -> covers(event, outage)))
                .forEach(outage -> all.addAll(events(outage)));
        all.sort(Comparator.comparing(event -> Times.fromProto(event.getAt())));
        return all;
    }

    /** A failover that comes much later, for example after an operator's confirmation, is in another incident. */
    private static boolean covers(Event failover, Lapse outage) {
        Instant at = Times.fromProto(failover.getAt());
        Instant since = Times.fromProto(outage.getSince());
        return at.isAfter(since.minus(TOLERANCE))
                && at.isBefore(since.plus(Incidents.GAP))
                && (!outage.hasUntil()
                        || at.isBefore(Times.fromProto(outage.getUntil()).plus(TOLERANCE)));
    }

    private static List<Event> events(Lapse outage) {
        Event stop = Event.newBuilder()
                .setAt(outage.getSince())
                .setOrigin(outage.getHost())
                .setSeverity(Severity.SEVERITY_WARNING)
                .setTopic(Topic.VM.label())
                .setKind(EventKind.VM_DOWN_WITH_HOST.label())
                .setSubject(outage.getVm())
                .setText("went down with " + outage.getHost())
                .build();
        Event end = stop.toBuilder()
                .setAt(outage.getUntil())
                .setSeverity(Severity.SEVERITY_INFO)
                .setKind(EventKind.VM_WORKS_AGAIN.label())
                .setText("its unplanned downtime has ended")
                .build();
        return outage.hasUntil() ? List.of(stop, end) : List.of(stop);
    }
}
