package io.drover.engine.history;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.OutageCause;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.history.Incident;
import io.drover.model.history.Outage;
import io.drover.model.history.RecordedOutages;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the incidents in the events of all nodes and the recorded outages. Pure.
 *
 * <p>Nodes that cannot reach each other open an incident each for one failure. These are one if an outage belongs to both.
 */
public final class Incidents {
    /** How far the clocks of two nodes may differ. */
    static final Duration CLOCKS = Duration.ofSeconds(5);

    private final List<Event> events;
    private final Map<String, List<Event>> stopsByVm;
    private final Map<String, List<Event>> failuresByHost;
    private final List<Event> lostQuorums;

    /** For each identity that has been joined to another, that other one. */
    private final Map<String, String> joined = new HashMap<>();

    private final Map<Outage, String> outages = new LinkedHashMap<>();

    private Incidents(List<Event> warnings) {
        events = StoredIncidents.identified(warnings).stream()
                .filter(event -> event.incident().isPresent() && IncidentSigns.isBad(event))
                .collect(Collectors.toCollection(ArrayList::new));
        stopsByVm = bySubject(IncidentSigns::isStop);
        failuresByHost = bySubject(IncidentSigns::isOfHost);
        lostQuorums = events.stream()
                .filter(event -> IncidentSigns.is(EventKind.QUORUM_LOST, event))
                .toList();
    }

    private Map<String, List<Event>> bySubject(Predicate<Event> isWanted) {
        return events.stream()
                .filter(isWanted)
                .collect(Collectors.groupingBy(event -> event.reason().subject()));
    }

    /**
     * Returns all incidents, newest first.
     *
     * @param events oldest first; warnings and errors are enough
     */
    public static List<Incident> find(List<Event> events, RecordedOutages recorded) {
        Incidents incidents = new Incidents(events);
        incidents.attach(recorded);
        return incidents.all();
    }

    /** Returns when an incident's first guest stopped, or else when its first failure was noticed. */
    public static Instant began(Incident incident) {
        return Stream.concat(
                        incident.outages().stream().map(Outage::since),
                        incident.events().stream()
                                .filter(IncidentSigns::isFailure)
                                .map(Event::at))
                .reduce(Instant.MAX, TimeOrder::earlier);
    }

    /** Returns when an incident's last failure was noticed. A host may be given up hours after it has died. */
    public static Instant lastFailure(Incident incident) {
        return incident.events().stream()
                .filter(IncidentSigns::isFailure)
                .map(Event::at)
                .reduce(Instant.MIN, TimeOrder::later);
    }

    /** Returns whether an incident has a failure in a period. */
    public static boolean overlaps(Incident incident, Instant since, Instant until) {
        return !lastFailure(incident).isBefore(since) && began(incident).isBefore(until);
    }

    private void attach(RecordedOutages recorded) {
        Map<String, List<Outage>> lostByVm = recorded.ofLostHosts().stream().collect(Collectors.groupingBy(Outage::vm));
        Map<String, List<Outage>> byVm = recorded.unplanned().stream().collect(Collectors.groupingBy(Outage::vm));
        List<Outage> inOrder = recorded.unplanned().stream()
                .sorted(Comparator.comparing(Outage::since))
                .toList();
        // The outage that opened the latest incident of which no node could log anything.
        Optional<Outage> unlogged = Optional.empty();
        for (Outage outage : inOrder) {
            Optional<Outage> loss = lostByVm.getOrDefault(outage.vm(), List.of()).stream()
                    .filter(part -> !part.since().isBefore(outage.since())
                            && outage.distanceTo(part.since()).isZero())
                    .findFirst();
            List<Event> stops = stopsIn(outage, byVm.getOrDefault(outage.vm(), List.of()));
            List<String> ids = Stream.concat(stops.stream(), causesOf(loss.orElse(outage)))
                    .flatMap(event -> event.incident().stream())
                    .toList();
            if (ids.isEmpty() && loss.isPresent()) {
                unlogged = unlogged.filter(first -> first.distanceTo(outage.since())
                                        .isZero()
                                && first.until().isPresent() == outage.until().isPresent())
                        .or(() -> loss);
                ids = List.of(
                        unlogged.get().host() + "-at-" + unlogged.get().since().getEpochSecond());
            }
            if (!ids.isEmpty()) {
                String id = ids.getFirst();
                ids.forEach(other -> join(id, other));
                outages.put(outage, id);
                loss.filter(_ -> stops.stream().noneMatch(stop -> IncidentSigns.is(EventKind.VM_LOST_ITS_HOST, stop)))
                        .flatMap(Incidents::stopOf)
                        .ifPresent(stop -> events.add(stop.in(id)));
            }
        }
        events.sort(Comparator.comparing(Event::at));
    }

    /** Returns the stops of a VM that lie in this outage rather than in another. */
    private List<Event> stopsIn(Outage outage, List<Outage> ofVm) {
        return stopsByVm.getOrDefault(outage.vm(), List.of()).stream()
                .filter(stop -> isDuring(outage, stop))
                .filter(stop -> ofVm.stream()
                        .noneMatch(other -> other.distanceTo(stop.at()).compareTo(outage.distanceTo(stop.at())) < 0))
                .toList();
    }

    /**
     * Returns the first sign of the host's failure in an outage that the host has caused, and its first fencing. Later
     * ones are of another failure, which found the VM still down.
     */
    private Stream<Event> causesOf(Outage outage) {
        if (outage.cause() == OutageCause.CRASHED
                || outage.cause() == OutageCause.HUNG
                || outage.cause() == OutageCause.NOT_STARTED) {
            return Stream.empty();
        }
        List<Event> during = Stream.concat(
                        failuresByHost.getOrDefault(outage.host(), List.of()).stream(), lostQuorums.stream())
                .filter(failure -> isDuring(outage, failure))
                .sorted(Comparator.comparing(Event::at))
                .toList();
        return Stream.concat(
                during.stream().limit(1),
                during.stream()
                        .filter(failure -> IncidentSigns.is(EventKind.NODE_FENCED, failure))
                        .limit(1));
    }

    static boolean isDuring(Outage outage, Event event) {
        return outage.distanceTo(event.at()).compareTo(CLOCKS) < 0;
    }

    /** Returns the event that no node has logged, because the VM stayed with its dead host or all hosts failed at once. */
    private static Optional<Event> stopOf(Outage loss) {
        String text = loss.cause() == OutageCause.HOST_LOST
                ? "went down with " + loss.host()
                : "went down on " + loss.host() + ": " + loss.cause().text();
        return Optional.of(loss.host())
                .filter(host -> !host.isEmpty())
                .map(host -> new Event(
                        loss.since(),
                        new NodeId(host),
                        0,
                        Reason.of(Severity.WARNING, EventKind.VM_DOWN_WITH_HOST, loss.vm(), text)));
    }

    private void join(String id, String other) {
        if (!root(id).equals(root(other))) {
            joined.put(root(other), root(id));
        }
    }

    private String root(String id) {
        String root = id;
        while (joined.containsKey(root)) {
            root = joined.get(root);
        }
        return root;
    }

    private List<Incident> all() {
        Map<String, List<Outage>> byRoot = outages.entrySet().stream()
                .collect(Collectors.groupingBy(
                        each -> root(each.getValue()), Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        return events.stream()
                .collect(Collectors.groupingBy(
                        event -> root(event.incident().orElseThrow()), LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(each -> each.getValue().stream().anyMatch(IncidentSigns::isFailure))
                .map(each -> new Incident(
                        idsOf(each.getValue()), each.getValue(), byRoot.getOrDefault(each.getKey(), List.of())))
                .sorted(Comparator.comparing(Incidents::began).reversed())
                .toList();
    }

    /** Puts the identity first that was given first. An event that was added from an outage only borrows one. */
    private static List<String> idsOf(List<Event> events) {
        return events.stream()
                .sorted(Comparator.comparing(event -> IncidentSigns.is(EventKind.VM_DOWN_WITH_HOST, event)))
                .flatMap(event -> event.incident().stream())
                .distinct()
                .toList();
    }
}
