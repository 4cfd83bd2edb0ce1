package io.drover.api;

import io.drover.model.TimeOrder;
import io.drover.model.event.EventKind;
import io.drover.model.event.Topic;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.Lapse;
import io.drover.proto.v1.Outage;
import io.drover.proto.v1.PastIncident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a failure from the events of all nodes, and takes its outages from the uptime history. Pure. */
final class Incidents {
    /** Failures that are no further apart belong to one incident. */
    static final Duration GAP = Duration.ofMinutes(5);

    /** How long before the first failure a warning may be its first sign. */
    private static final Duration FORERUN = Duration.ofMinutes(30);

    private static final int EVENTS_MAX = 500;

    private static final Set<EventKind> STOPS = EnumSet.of(
            EventKind.VM_LOST_ITS_HOST,
            EventKind.VM_DOWN_WITH_HOST,
            EventKind.VM_CRASHED,
            EventKind.VM_GIVEN_BACK,
            EventKind.VM_HUNG,
            EventKind.VM_PAUSED_FOR_LEASE,
            EventKind.VM_TURNED_OFF_FOR_LEASE,
            EventKind.VM_STOPPED_FOR_FAILING_HOST);
    private static final Set<EventKind> GOES_ON =
            EnumSet.of(EventKind.VM_STARTED, EventKind.VM_RESUMED, EventKind.VM_RESTORED, EventKind.VM_WORKS_AGAIN);

    /** Warnings that can announce a failure, unlike remarks on settings, requests or updates. */
    private static final Set<EventKind> SYMPTOMS =
            EnumSet.of(EventKind.HEALTH, EventKind.NODE_ISOLATED, EventKind.NODE_STATE_CHANGED);

    private Incidents() {}

    /**
     * The time of an incident.
     *
     * @param began when its first guest stopped, or its first failure was noticed
     * @param first the event of its first failure
     * @param last that of its last
     */
    record Span(Instant began, Instant first, Instant last) {
        /** Returns from when on events are needed to tell it. */
        Instant needsFrom() {
            return began.minus(FORERUN);
        }
    }

    /**
     * Finds the incidents that have a failure in a period, newest first.
     *
     * @param events oldest first; warnings and errors are enough
     */
    static List<Span> find(List<Event> events, RecordedOutages outages, Instant since, Instant until) {
        Deque<Span> spans = new ArrayDeque<>();
        events.stream().filter(Incidents::isFailure).forEach(failure -> {
            Span span = new Span(outages.beginning(failure), at(failure), at(failure));
            while (!spans.isEmpty() && !span.began.isAfter(spans.getFirst().last.plus(GAP))) {
                Span earlier = spans.removeFirst();
                span = new Span(TimeOrder.earlier(earlier.began, span.began), earlier.first, span.last);
            }
            spans.addFirst(span);
        });
        return spans.stream()
                .filter(span -> !span.last.isBefore(since) && span.began.isBefore(until))
                .toList();
    }

    /** Tells an incident in one line, for which warnings and errors are enough. */
    static PastIncident line(Span span, List<Event> events) {
        List<Event> failures = between(events, span.first(), span.last())
                .filter(Incidents::isFailure)
                .toList();
        long vms = failures.stream()
                .filter(event -> isOneOf(STOPS, event))
                .map(Event::getSubject)
                .distinct()
                .count();
        return PastIncident.newBuilder()
                .setAt(Times.toProto(span.began()))
                .setSummary(summary(failures, vms))
                .build();
    }

    private static boolean isFailure(Event event) {
        return switch (event.getTopic()) {
            case "vm" -> isBad(event) && isOneOf(STOPS, event);
            case "fencing", "evacuation" -> isBad(event);
            case "health" -> event.getSeverity() == io.drover.proto.v1.Severity.SEVERITY_ERROR;
            default -> is(EventKind.QUORUM_LOST, event);
        };
    }

    private static boolean isSymptom(Event event) {
        return isFailure(event) || (isBad(event) && isOneOf(SYMPTOMS, event));
    }

    private static boolean isBad(Event event) {
        return event.getSeverity() != io.drover.proto.v1.Severity.SEVERITY_INFO;
    }

    /**
     * Tells an incident.
     *
     * @param events all from {@link Span#needsFrom} on, oldest first
     * @param status the cluster as it is now
     */
    static Incident tell(Span span, List<Event> events, RecordedOutages recorded, GetStatusResponse status) {
        List<Event> failures = between(events, span.first(), span.last())
                .filter(Incidents::isFailure)
                .toList();
        Set<String> subjects = failures.stream().map(Event::getSubject).collect(Collectors.toSet());
        List<Outage> outages = outages(span, events, recorded);
        outages.forEach(outage -> subjects.add(outage.getSource()));
        Optional<Event> firstSign = firstSign(span, events, failures, outages);
        Instant begin =
                firstSign.map(Incidents::at).filter(span.first()::isAfter).orElse(span.first());
        Instant end = outages.stream()
                .map(outage -> Times.fromProto(outage.getSince()).plus(Times.fromProto(outage.getLength())))
                .reduce(span.last().plus(GAP), TimeOrder::later);
        Incident.Builder incident = Incident.newBuilder()
                .setSummary(summary(failures, outages))
                .addAllProofs(between(events, span.first(), end)
                        .filter(event -> is(EventKind.NODE_FENCED, event))
                        .toList())
                .addAllOutages(outages)
                .addAllToDo(status.getProblemsList())
                .addAllEvents(between(events, begin, end)
                        .filter(event -> isBad(event)
                                || subjects.contains(event.getSubject())
                                || event.getTopic().equals("migration"))
                        .limit(EVENTS_MAX)
                        .toList());
        firstSign.ifPresent(incident::setFirstSign);
        if (VmProtection.isLeftToWindows(status)) {
            incident.addAllWindowsFailovers(windowsFailovers(failures, outages, status));
        }
        return incident.build();
    }

    /**
     * Returns the first warning that still stood when a host was lost or a VM stopped, and that concerns those. A fault that
     * only came shortly before belongs to the incident, but has announced nothing.
     */
    private static Optional<Event> firstSign(
            Span span, List<Event> events, List<Event> failures, List<Outage> outages) {
        List<Event> losses = failures.stream()
                .filter(event -> event.getTopic().equals(Topic.FENCING.label()) || isOneOf(STOPS, event))
                .toList();
        List<Event> announced = losses.isEmpty() ? failures : losses;
        Instant until = losses.isEmpty() ? span.first() : at(losses.getFirst());
        Set<String> subjects = Stream.concat(
                        announced.stream().map(Event::getSubject),
                        outages.stream().map(Outage::getSource))
                .collect(Collectors.toSet());
        return between(events, span.needsFrom(), until)
                .filter(event ->
                        isSymptom(event) && subjects.contains(event.getSubject()) && !hasCleared(event, until, events))
                .findFirst();
    }

    private static List<String> windowsFailovers(List<Event> failures, List<Outage> outages, GetStatusResponse status) {
        Set<String> roles = failures.stream()
                .filter(event -> is(EventKind.VM_LOST_ITS_HOST, event) || is(EventKind.VM_DOWN_WITH_HOST, event))
                .map(Event::getSubject)
                .collect(Collectors.toCollection(HashSet::new));
        status.getVmsList().stream().filter(vm -> !vm.getWindowsRole()).forEach(vm -> roles.remove(vm.getName()));
        Map<String, List<Outage>> byHost = outages.stream()
                .filter(outage -> roles.contains(outage.getVm()))
                .collect(Collectors.groupingBy(Outage::getSource));
        return Stream.concat(
                        lostHosts(failures).stream(), byHost.keySet().stream().sorted())
                .distinct()
                .map(host -> WindowsFailovers.of(host, byHost.getOrDefault(host, List.of())))
                .toList();
    }

    /** A probe that has recovered, or a host that was heard again, has nothing to do with a later failure. */
    private static boolean hasCleared(Event warning, Instant until, List<Event> events) {
        return between(events, at(warning), until)
                .anyMatch(later -> !isBad(later)
                        && at(later).isAfter(at(warning))
                        && later.getSubject().equals(warning.getSubject())
                        && later.getTopic().equals(warning.getTopic()));
    }

    private static boolean is(EventKind kind, Event event) {
        return event.getKind().equals(kind.label());
    }

    private static boolean isOneOf(Set<EventKind> kinds, Event event) {
        return kinds.stream().anyMatch(kind -> is(kind, event));
    }

    private static String hostOf(Event event) {
        return event.hasHost() ? event.getHost() : event.getOrigin();
    }

    private static String summary(List<Event> failures, List<Outage> outages) {
        long open = outages.stream().filter(outage -> !outage.hasLength()).count();
        long recovered = outages.stream()
                .filter(outage -> outage.hasLength() && outage.hasReplicaFailover())
                .count();
        return summary(failures, outages.stream().map(Outage::getVm).distinct().count())
                + (recovered == 0 ? "" : ", " + recovered + " recovered from replicas")
                + (open == 0 ? "" : ", " + open + " not back yet");
    }

    private static List<String> lostHosts(List<Event> failures) {
        return failures.stream()
                .filter(event -> event.getTopic().equals("fencing") || is(EventKind.VM_DOWN_WITH_HOST, event))
                .map(event -> is(EventKind.VM_DOWN_WITH_HOST, event) ? hostOf(event) : event.getSubject())
                .distinct()
                .toList();
    }

    private static String summary(List<Event> failures, long vms) {
        List<String> lost = lostHosts(failures);
        String what = lost.isEmpty()
                ? failures.stream()
                        .findFirst()
                        .map(first -> first.getSubject() + " " + first.getText())
                        .orElse("a failure")
                : "the cluster lost " + Summaries.names(lost);
        if (vms == 0 && failures.stream().anyMatch(event -> is(EventKind.QUORUM_LOST, event))) {
            return what + "; no VM is known to have stopped";
        }
        return what + "; " + (vms == 0 ? "no VM" : Summaries.count(vms, "VM")) + " stopped";
    }

    private static List<Outage> outages(Span span, List<Event> events, RecordedOutages recorded) {
        List<Outage.Builder> all = new ArrayList<>();
        Map<String, Outage.Builder> latest = new HashMap<>();
        between(events, span.first(), Instant.MAX)
                .filter(event -> event.getTopic().equals("vm"))
                .forEach(event -> {
                    Optional<Outage.Builder> known = Optional.ofNullable(latest.get(event.getSubject()));
                    Optional<Outage.Builder> stored = recorded.during(event).map(Incidents::fromHistory);
                    Optional<Outage.Builder> current = known.filter(outage -> !outage.hasLength()
                            || stored.filter(found -> found.getSince().equals(outage.getSince()))
                                    .isPresent());
                    if (current.isPresent()) {
                        follow(current.get(), event);
                    } else if (!at(event).isAfter(span.last()) && isOneOf(STOPS, event)) {
                        Outage.Builder begun = stored.orElseGet(() -> fromEvents(event, span, events));
                        all.add(begun);
                        latest.put(event.getSubject(), begun);
                    }
                });
        return all.stream().map(Outage.Builder::build).toList();
    }

    /** Events end an outage only if the history has not, as while there is no coordinator. */
    private static void follow(Outage.Builder outage, Event event) {
        if (is(EventKind.VM_FAILS_OVER_TO_REPLICA, event)) {
            outage.setReplicaFailover(event);
        } else if (isOneOf(GOES_ON, event) && outage.getTarget().isEmpty()) {
            outage.setTarget(hostOf(event));
            if (!outage.hasLength()) {
                outage.setLength(Times.toProto(Duration.between(Times.fromProto(outage.getSince()), at(event))));
            }
        }
    }

    private static Outage.Builder fromHistory(Lapse lapse) {
        Outage.Builder outage = Outage.newBuilder()
                .setVm(lapse.getVm())
                .setSource(lapse.getHost())
                .setSince(lapse.getSince())
                .setTarget(lapse.getBackOn());
        return lapse.hasUntil()
                ? outage.setLength(Times.toProto(
                        Duration.between(Times.fromProto(lapse.getSince()), Times.fromProto(lapse.getUntil()))))
                : outage;
    }

    /** The history lacks roles that had no record. A lost host's went down with its last report. */
    private static Outage.Builder fromEvents(Event stop, Span span, List<Event> events) {
        String host = hostOf(stop);
        Outage.Builder outage =
                Outage.newBuilder().setVm(stop.getSubject()).setSource(host).setSince(stop.getAt());
        if (!is(EventKind.VM_LOST_ITS_HOST, stop)) {
            return outage;
        }
        List<Event> ofHost = between(events, span.first().minus(GAP), at(stop))
                .filter(event -> event.getSubject().equals(host))
                .toList();
        ofHost.stream()
                .filter(event -> is(EventKind.NODE_ISOLATED, event) && event.hasSilence())
                .reduce((earlier, later) -> later)
                // A new coordinator has had no report at all, but the voters know of the last renewal.
                .or(() -> ofHost.stream()
                        .filter(event -> event.getTopic().equals(Topic.FENCING.label()))
                        .findFirst())
                .ifPresent(missed -> outage.setSince(Times.toProto(
                        at(missed).minusSeconds(missed.getSilence().getSeconds()))));
        return outage;
    }

    /** Searches by bisection, because it is called for each VM of a large outage. */
    private static Stream<Event> between(List<Event> events, Instant from, Instant to) {
        int first = 0;
        int end = events.size();
        while (first < end) {
            int middle = (first + end) >>> 1;
            if (at(events.get(middle)).isBefore(from)) {
                first = middle + 1;
            } else {
                end = middle;
            }
        }
        return events.subList(first, events.size()).stream()
                .takeWhile(event -> !at(event).isAfter(to));
    }

    private static Instant at(Event event) {
        return Times.fromProto(event.getAt());
    }
}
