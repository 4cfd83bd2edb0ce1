package io.drover.api;

import io.drover.model.TimeOrder;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.Incident;
import io.drover.proto.v1.Outage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a failure from the events of all nodes. It knows events by how they begin. Pure. */
final class Incidents {
    /** Failures that are no further apart belong to one incident. */
    private static final Duration GAP = Duration.ofMinutes(5);

    /** How long before the first failure a warning may be its first sign. */
    private static final Duration FORERUN = Duration.ofMinutes(30);

    private static final int EVENTS_MAX = 500;

    private static final Pattern STOPS = Pattern.compile(
            "has no owner|was found not running|is given back|is (silent|stalled) on |is paused because the lease|is turned off on \\S+:"
                    + "|is stopped on .* because its host is failing");
    private static final Pattern GOES_ON = Pattern.compile("(?:starts|is resumed|is restored|works again) on (\\S+)$");
    private static final Pattern UNHEARD =
            Pattern.compile("(?:no report|no renewal seen by [^:]*?) for ([0-9]{1,9})(?:\\.[0-9]+)? s");

    private Incidents() {}

    /** The time from an incident's first failure to its last. */
    record Span(Instant first, Instant last) {
        /** Returns from when on events are needed to tell it. */
        Instant needsFrom() {
            return first.minus(FORERUN);
        }
    }

    /**
     * Finds the last incident that has a failure in a period.
     *
     * @param events oldest first; warnings and errors are enough
     */
    static Optional<Span> last(List<Event> events, Instant since, Instant until) {
        List<Span> spans = new ArrayList<>();
        events.stream().filter(Incidents::isFailure).map(Incidents::at).forEach(at -> {
            boolean goesOn = !spans.isEmpty()
                    && !at.isAfter(spans.get(spans.size() - 1).last().plus(GAP));
            spans.add(new Span(goesOn ? spans.remove(spans.size() - 1).first() : at, at));
        });
        return spans.stream()
                .filter(span -> !span.last().isBefore(since) && span.first().isBefore(until))
                .reduce((earlier, later) -> later);
    }

    private static boolean isFailure(Event event) {
        return switch (event.getTopic()) {
            case "vm" -> isBad(event) && STOPS.matcher(event.getText()).lookingAt();
            case "fencing", "evacuation" -> isBad(event);
            case "health" -> event.getSeverity() == io.drover.proto.v1.Severity.SEVERITY_ERROR;
            default -> false;
        };
    }

    private static boolean isBad(Event event) {
        return event.getSeverity() != io.drover.proto.v1.Severity.SEVERITY_INFO;
    }

    /**
     * Tells an incident.
     *
     * @param events all from {@link Span#needsFrom} on, oldest first
     * @param problems those that the cluster has now
     */
    static Incident tell(Span span, List<Event> events, List<String> problems) {
        List<Event> failures = between(events, span.first(), span.last())
                .filter(Incidents::isFailure)
                .toList();
        Set<String> subjects = failures.stream().map(Event::getSubject).collect(Collectors.toSet());
        List<Outage> outages = outages(span, events);
        outages.forEach(outage -> subjects.add(outage.getSource()));
        Optional<Event> firstSign = between(events, span.needsFrom(), span.first())
                .filter(event -> isBad(event) && subjects.contains(event.getSubject()))
                .findFirst();
        Instant end = outages.stream()
                .map(outage -> Times.fromProto(outage.getSince()).plus(Times.fromProto(outage.getLength())))
                .reduce(span.last().plus(GAP), TimeOrder::later);
        Incident.Builder incident = Incident.newBuilder()
                .setSummary(summary(failures, outages))
                .addAllProofs(between(events, span.first(), end)
                        .filter(Incidents::isProof)
                        .toList())
                .addAllOutages(outages)
                .addAllToDo(problems)
                .addAllEvents(between(events, firstSign.map(Incidents::at).orElse(span.first()), end)
                        .filter(event -> isBad(event)
                                || subjects.contains(event.getSubject())
                                || event.getTopic().equals("migration"))
                        .limit(EVENTS_MAX)
                        .toList());
        firstSign.ifPresent(incident::setFirstSign);
        return incident.build();
    }

    private static boolean isProof(Event event) {
        return event.getTopic().equals("fencing") && event.getText().startsWith("is fenced");
    }

    private static String summary(List<Event> failures, List<Outage> outages) {
        List<String> lost = failures.stream()
                .filter(event -> event.getTopic().equals("fencing"))
                .map(Event::getSubject)
                .distinct()
                .toList();
        String what = lost.isEmpty()
                ? failures.stream()
                        .findFirst()
                        .map(first -> first.getSubject() + " " + first.getText())
                        .orElse("a failure")
                : "the cluster lost " + Summaries.names(lost);
        long vms = outages.stream().map(Outage::getVm).distinct().count();
        long open = outages.stream().filter(outage -> !outage.hasLength()).count();
        String stopped = vms == 1 ? "1 VM stopped" : vms + " VMs stopped";
        return what + "; " + (vms == 0 ? "no VM stopped" : stopped) + (open == 0 ? "" : ", " + open + " not back yet");
    }

    private static List<Outage> outages(Span span, List<Event> events) {
        List<Outage.Builder> all = new ArrayList<>();
        Map<String, Outage.Builder> open = new HashMap<>();
        between(events, span.first(), Instant.MAX)
                .filter(event -> event.getTopic().equals("vm"))
                .forEach(event -> {
                    Matcher goesOn = GOES_ON.matcher(event.getText());
                    Outage.Builder outage = open.get(event.getSubject());
                    if (outage != null && goesOn.lookingAt()) {
                        Duration length = Duration.between(Times.fromProto(outage.getSince()), at(event));
                        outage.setTarget(goesOn.group(1)).setLength(Times.toProto(length));
                        open.remove(event.getSubject());
                    } else if (outage == null
                            && !at(event).isAfter(span.last())
                            && STOPS.matcher(event.getText()).lookingAt()) {
                        Outage.Builder begun = begun(event, span, events);
                        all.add(begun);
                        open.put(event.getSubject(), begun);
                    }
                });
        return all.stream().map(Outage.Builder::build).toList();
    }

    /** The outage of a lost host's VM began with the host's last report, long before the VM was given up. */
    private static Outage.Builder begun(Event stop, Span span, List<Event> events) {
        List<String> words = List.of(stop.getText().split("[\\s,:;]+", -1));
        Outage.Builder outage = Outage.newBuilder().setVm(stop.getSubject()).setSince(stop.getAt());
        if (!stop.getText().startsWith("has no owner")) {
            boolean namesHost = stop.getText().startsWith("is s");
            return outage.setSource(namesHost ? words.get(words.indexOf("on") + 1) : stop.getOrigin());
        }
        for (Event news : between(events, span.first().minus(GAP), at(stop)).toList()) {
            // A new coordinator has had no report at all, but the voters know of the last renewal.
            OptionalLong silence = UNHEARD.matcher(news.getText())
                    .results()
                    .mapToLong(found -> Long.parseLong(found.group(1)))
                    .max();
            boolean isMissed = news.getTopic().equals("node") && silence.isPresent();
            boolean isFirstWord =
                    news.getTopic().equals("fencing") && outage.getSource().isEmpty();
            if (words.contains(news.getSubject()) && (isMissed || isFirstWord)) {
                outage.setSource(news.getSubject()).setSince(Times.toProto(at(news).minusSeconds(silence.orElse(0))));
            }
        }
        return outage;
    }

    private static Stream<Event> between(List<Event> events, Instant from, Instant to) {
        return events.stream()
                .filter(event -> !at(event).isBefore(from) && !at(event).isAfter(to));
    }

    private static Instant at(Event event) {
        return Times.fromProto(event.getAt());
    }
}
