package io.drover.api;

import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Topic;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.ListHostOutagesResponse;
import io.drover.proto.v1.Severity;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Relates events to the outages of the uptime history. An event tells when something was noticed, not when it began. Pure. */
final class RecordedOutages {
    /** Allows for the clocks of different nodes. */
    private static final Duration TOLERANCE = Duration.ofSeconds(5);

    private final List<Lapse> ofLostHosts;
    private final Map<String, List<Lapse>> lostByVm;
    private final Map<String, List<Lapse>> unplannedByVm;

    RecordedOutages(ListHostOutagesResponse history) {
        this.ofLostHosts = history.getOutagesList();
        this.lostByVm = ofLostHosts.stream().collect(Collectors.groupingBy(Lapse::getVm));
        this.unplannedByVm = history.getUnplannedList().stream().collect(Collectors.groupingBy(Lapse::getVm));
    }

    /** Returns the outage of the event's VM at its time. */
    Optional<Lapse> during(Event event) {
        return nearest(unplannedByVm, event).or(() -> nearest(lostByVm, event));
    }

    /** Returns when the failure began that an event tells of. A host may be given up hours after it has died. */
    Instant beginning(Event failure) {
        Instant noticed = Times.fromProto(failure.getAt());
        return nearest(lostByVm, failure)
                .map(outage -> TimeOrder.earlier(noticed, Times.fromProto(outage.getSince())))
                .orElse(noticed);
    }

    private static Optional<Lapse> nearest(Map<String, List<Lapse>> byVm, Event event) {
        return byVm.getOrDefault(event.getSubject(), List.of()).stream()
                .filter(outage -> event.getTopic().equals(Topic.VM.label()) && covers(outage, event))
                .min(Comparator.comparing(outage -> distance(outage, event)));
    }

    private static boolean covers(Lapse outage, Event event) {
        return distance(outage, event).compareTo(TOLERANCE) < 0;
    }

    private static Duration distance(Lapse outage, Event event) {
        Instant at = Times.fromProto(event.getAt());
        Duration early = Duration.between(at, Times.fromProto(outage.getSince()));
        Duration late = outage.hasUntil() ? Duration.between(Times.fromProto(outage.getUntil()), at) : Duration.ZERO;
        return TimeOrder.longer(Duration.ZERO, TimeOrder.longer(early, late));
    }

    /**
     * Adds events for the outages that no node could log: those of VMs that stayed with a dead host, and those of a power
     * cut of all hosts. Returns all, oldest first.
     */
    List<Event> addTo(List<Event> events) {
        Map<String, List<Event>> failovers = events.stream()
                .filter(event -> event.getKind().equals(EventKind.VM_LOST_ITS_HOST.label()))
                .collect(Collectors.groupingBy(Event::getSubject));
        List<Event> all = new ArrayList<>(events);
        ofLostHosts.stream()
                .filter(outage -> failovers.getOrDefault(outage.getVm(), List.of()).stream()
                        .noneMatch(event -> covers(outage, event)))
                .forEach(outage -> all.addAll(events(outage)));
        all.sort(Comparator.comparing(event -> Times.fromProto(event.getAt())));
        return all;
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
