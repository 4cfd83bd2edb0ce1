package io.drover.engine.history;

import io.drover.model.OperationId;
import io.drover.model.event.Event;
import io.drover.model.event.EventKind;
import io.drover.model.event.OutageCause;
import io.drover.model.event.Topic;
import io.drover.model.history.Incident;
import io.drover.model.history.Outage;
import io.drover.model.text.Summaries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells one incident: its summary, its first sign, each VM's outage, and its events. Pure. */
public final class IncidentStory {
    private static final int EVENTS_MAX = 500;

    private final Incident incident;
    private final Map<String, List<Event>> byVm;
    private final List<Event> others;
    private final List<Told> outages;

    /**
     * An outage, with what events add to it.
     *
     * @param replicaFailover says what may be lost
     * @param endedBy who stopped or removed the VM
     */
    public record Told(Outage outage, Optional<Event> replicaFailover, Optional<String> endedBy) {}

    /** Takes all events from the incident's beginning on, oldest first. Without them, the story has no recoveries. */
    public IncidentStory(Incident incident, List<Event> all) {
        this.incident = incident;
        this.others = all;
        this.byVm = all.stream()
                .filter(event -> event.reason().topic() == Topic.VM)
                .collect(Collectors.groupingBy(event -> event.reason().subject()));
        this.outages = withUnrecorded().stream().map(this::told).toList();
    }

    /** Adds the outages that only events show: those shorter than a poll, and those that the history has lost. */
    private List<Outage> withUnrecorded() {
        Map<String, List<Outage>> known = incident.outages().stream()
                .collect(
                        Collectors.groupingBy(Outage::vm, LinkedHashMap::new, Collectors.toCollection(ArrayList::new)));
        for (Event stop :
                incident.events().stream().filter(IncidentSigns::isStop).toList()) {
            List<Outage> ofVm = known.computeIfAbsent(stop.reason().subject(), _ -> new ArrayList<>());
            if (ofVm.stream().noneMatch(outage -> Incidents.isDuring(outage, stop))) {
                Outage open = new Outage(
                        stop.reason().subject(),
                        beginningOf(stop),
                        Optional.empty(),
                        OutageCause.UNSEEN,
                        stop.host().value(),
                        Outage.Ending.NONE,
                        "");
                ofVm.add(followed(open, stop.at()));
            }
        }
        return known.values().stream().flatMap(List::stream).toList();
    }

    /** A lost host's guests went down with its last report. */
    private Instant beginningOf(Event stop) {
        if (!IncidentSigns.is(EventKind.VM_LOST_ITS_HOST, stop)) {
            return stop.at();
        }
        List<Event> ofHost = incident.events().stream()
                .filter(event -> event.reason().subject().equals(stop.host().value())
                        && !event.at().isAfter(stop.at()))
                .toList();
        return ofHost.stream()
                .filter(event -> IncidentSigns.is(EventKind.NODE_ISOLATED, event)
                        && event.reason().silence().isPresent())
                .reduce((_, later) -> later)
                // A new coordinator has had no report at all, but the voters know of the last renewal.
                .or(() -> ofHost.stream()
                        .filter(event -> event.reason().topic() == Topic.FENCING)
                        .findFirst())
                .map(missed -> missed.at().minus(missed.reason().silence().orElse(Duration.ZERO)))
                .orElse(stop.at());
    }

    /** Ends an outage by the VM's next return, if the history has not ended it, and says where that was. */
    private Outage followed(Outage outage, Instant from) {
        if (!outage.backOn().isEmpty()
                || outage.ending() == Outage.Ending.STOPPED
                || outage.ending() == Outage.Ending.REMOVED) {
            return outage;
        }
        return eventsOf(outage)
                .filter(event -> IncidentSigns.isReturn(event) && !event.at().isBefore(from))
                .findFirst()
                .map(back -> new Outage(
                        outage.vm(),
                        outage.since(),
                        outage.until().or(() -> Optional.of(back.at())),
                        outage.cause(),
                        outage.host(),
                        Outage.Ending.RECOVERED,
                        back.host().value()))
                .orElse(outage);
    }

    private Stream<Event> eventsOf(Outage outage) {
        return byVm.getOrDefault(outage.vm(), List.of()).stream().filter(event -> Incidents.isDuring(outage, event));
    }

    private Told told(Outage recorded) {
        Outage outage = recorded.cause() == OutageCause.UNSEEN ? recorded : followed(recorded, recorded.since());
        boolean isByPerson = outage.ending() == Outage.Ending.STOPPED || outage.ending() == Outage.Ending.REMOVED;
        return new Told(
                outage,
                eventsOf(outage)
                        .filter(event -> IncidentSigns.is(EventKind.VM_FAILS_OVER_TO_REPLICA, event))
                        .findFirst(),
                eventsOf(outage)
                        .filter(_ -> isByPerson)
                        .flatMap(event -> event.reason().actor().stream())
                        .reduce((_, later) -> later));
    }

    public List<Told> outages() {
        return outages;
    }

    /** Returns what failed, and how many VMs stopped. */
    public String line() {
        List<Event> failures = failures().toList();
        List<String> lost = lostHosts();
        boolean isWindows =
                incident.outages().stream().anyMatch(outage -> outage.cause() == OutageCause.WINDOWS_STOPPED);
        String what = !lost.isEmpty()
                ? "the cluster lost " + Summaries.names(lost) + (isWindows ? ", and the Windows cluster stopped" : "")
                : isWindows
                        ? "the Windows cluster stopped"
                        : failures.getFirst().reason().subject() + " "
                                + failures.getFirst().reason().text();
        long vms = outages.stream().map(told -> told.outage.vm()).distinct().count();
        if (vms > 0) {
            return what + "; " + Summaries.count(vms, "VM") + " stopped";
        }
        boolean isUnseen =
                !lost.isEmpty() || failures.stream().anyMatch(event -> IncidentSigns.is(EventKind.QUORUM_LOST, event));
        return what + (isUnseen ? "; no VM is known to have stopped" : "; no VM stopped");
    }

    /** Returns the {@link #line}, and what has become of the VMs. */
    public String summary() {
        long open =
                outages.stream().filter(told -> told.outage.until().isEmpty()).count();
        long recovered = outages.stream()
                .filter(told -> told.outage.until().isPresent() && told.replicaFailover.isPresent())
                .count();
        return line()
                + (recovered == 0 ? "" : ", " + recovered + " recovered from replicas")
                + (open == 0 ? "" : ", " + open + " not back yet");
    }

    private Stream<Event> failures() {
        return incident.events().stream().filter(IncidentSigns::isFailure);
    }

    /** Returns the hosts that were fenced, or that VMs went down with. */
    public List<String> lostHosts() {
        return Stream.concat(
                        failures()
                                .filter(event -> event.reason().topic() == Topic.FENCING)
                                .map(event -> event.reason().subject()),
                        incident.outages().stream()
                                .filter(outage -> outage.cause() == OutageCause.HOST_LOST)
                                .map(Outage::host))
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the VMs that went down with a host, or with the Windows cluster on it. */
    public Set<String> lostVms() {
        return failures()
                .filter(event -> IncidentSigns.is(EventKind.VM_LOST_ITS_HOST, event)
                        || IncidentSigns.is(EventKind.VM_DOWN_WITH_HOST, event))
                .map(event -> event.reason().subject())
                .collect(Collectors.toSet());
    }

    /** Returns the unclustered VMs that were last seen on the lost hosts. */
    public List<String> otherVms() {
        return ofKind(EventKind.OTHER_VM_LOST)
                .map(event -> event.reason().subject())
                .distinct()
                .toList();
    }

    /** Returns how the hosts were fenced. */
    public List<Event> proofs() {
        return ofKind(EventKind.NODE_FENCED).toList();
    }

    private Stream<Event> ofKind(EventKind kind) {
        return incident.events().stream().filter(event -> IncidentSigns.is(kind, event));
    }

    /** Returns the first warning that still stood when a host was lost or a VM stopped, or else the first failure. */
    public Optional<Event> firstSign() {
        Instant lostAt = failures()
                .filter(event -> IncidentSigns.isStop(event) || event.reason().topic() == Topic.FENCING)
                .map(Event::at)
                .findFirst()
                .orElse(Instant.MIN);
        return incident.events().stream()
                .filter(event -> IncidentSigns.isSymptom(event) && !hasCleared(event, lostAt))
                .min(Comparator.comparing(event -> IncidentSigns.is(EventKind.VM_DOWN_WITH_HOST, event)));
    }

    private boolean hasCleared(Event warning, Instant until) {
        return others.stream()
                .takeWhile(later -> later.at().isBefore(until))
                .anyMatch(later -> later.at().isAfter(warning.at())
                        && !IncidentSigns.isBad(later)
                        && later.reason().subject().equals(warning.reason().subject())
                        && later.reason().topic() == warning.reason().topic());
    }

    /** Returns its own events, those of its operations, and those of its VMs while they were down; oldest first. */
    public List<Event> events() {
        Set<String> ids = Set.copyOf(incident.ids());
        Set<OperationId> operations = incident.events().stream()
                .flatMap(event -> event.reason().operation().stream())
                .collect(Collectors.toSet());
        Set<String> own = incident.events().stream().map(Event::id).collect(Collectors.toSet());
        Stream<Event> related = Stream.concat(
                others.stream()
                        .filter(event -> event.incident().filter(ids::contains).isPresent()
                                || event.reason()
                                        .operation()
                                        .filter(operations::contains)
                                        .isPresent()),
                outages.stream().flatMap(told -> eventsOf(told.outage)));
        return Stream.concat(
                        incident.events().stream(),
                        related.filter(event -> !own.contains(event.id())).distinct())
                .sorted(Comparator.comparing(Event::at))
                .limit(EVENTS_MAX)
                .toList();
    }
}
