package io.drover.model.report;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A report without the large parts that an earlier one of the same incarnation already had. Never stored.
 *
 * @param base the sequence of that earlier report; 0 if this report is whole
 * @param omitted the parts that are taken from the base
 * @param changedGuests if {@link Part#GUESTS} is omitted: the positions in the base's list that the guests of {@code
 *     rest} replace
 * @param rest the report, with empty values for what is omitted
 */
public record PartialReport(long base, Set<Part> omitted, List<Integer> changedGuests, NodeReport rest) {
    /** The parts that grow with a host's VMs, and rarely change. */
    public enum Part {
        GUESTS,
        GUEST_LOADS,
        ABILITIES,
        PROBES,
        WINDOWS
    }

    public PartialReport {
        omitted = Set.copyOf(omitted);
        changedGuests = List.copyOf(changedGuests);
    }

    public static PartialReport whole(NodeReport report) {
        return new PartialReport(0, Set.of(), List.of(), report);
    }

    /** Returns what has changed from the base to a later report. */
    public static PartialReport between(NodeReport base, NodeReport report) {
        Set<Part> omitted = EnumSet.noneOf(Part.class);
        for (Part part : Part.values()) {
            if (comparedBy(part).apply(base).equals(comparedBy(part).apply(report))) {
                omitted.add(part);
            }
        }
        List<Integer> positions = new ArrayList<>();
        List<GuestReport> guests = report.guests();
        if (omitted.contains(Part.GUESTS)) {
            guests = new ArrayList<>();
            for (int i = 0; i < report.guests().size(); i++) {
                if (!report.guests().get(i).equals(base.guests().get(i))) {
                    positions.add(i);
                    guests.add(report.guests().get(i));
                }
            }
        }
        NodeReportBuilder rest = NodeReportBuilder.builder(report).guests(guests);
        omitted.forEach(part -> replace(part, Optional.empty(), rest));
        return new PartialReport(base.sequence(), omitted, positions, rest.build());
    }

    /**
     * Returns the value that must be equal for a part to be omitted. For the guests that is only their number, because
     * single guests are replaced.
     */
    private static Function<NodeReport, Object> comparedBy(Part part) {
        return switch (part) {
            case GUESTS -> report -> report.guests().size();
            case GUEST_LOADS -> report -> report.resources().guestLoads();
            case ABILITIES -> report -> report.abilities().host();
            case PROBES -> report -> report.health().probes();
            case WINDOWS -> NodeReport::windows;
        };
    }

    /** Gives a part the value that it has in another report, or an empty one. */
    private static void replace(Part part, Optional<NodeReport> source, NodeReportBuilder report) {
        switch (part) {
            case GUESTS -> {}
            case GUEST_LOADS ->
                report.resources(report.resources()
                        .withGuestLoads(source.map(from -> from.resources().guestLoads())
                                .orElse(Map.of())));
            case ABILITIES ->
                report.abilities(report.abilities()
                        .withHost(source.map(from -> from.abilities().host()).orElse(HostAbilities.UNKNOWN)));
            case PROBES ->
                report.health(report.health()
                        .withProbes(source.map(from -> from.health().probes()).orElse(List.of())));
            case WINDOWS -> report.windows(source.flatMap(NodeReport::windows));
        }
    }

    public boolean isWhole() {
        return base == 0;
    }

    /**
     * Returns the whole report. It shares the unchanged parts with the base, so they are quick to compare.
     *
     * @throws IllegalArgumentException if the changed guests do not fit the base
     */
    NodeReport completedBy(NodeReport earlier) {
        NodeReportBuilder whole = NodeReportBuilder.builder(rest);
        omitted.forEach(part -> replace(part, Optional.of(earlier), whole));
        return (omitted.contains(Part.GUESTS) ? whole.guests(replacedIn(earlier.guests())) : whole).build();
    }

    private List<GuestReport> replacedIn(List<GuestReport> earlier) {
        if (changedGuests.size() != rest.guests().size()
                || !changedGuests.stream().allMatch(position -> position >= 0 && position < earlier.size())) {
            throw new IllegalArgumentException("its changed guests do not fit report " + base);
        } else if (changedGuests.isEmpty()) {
            return earlier;
        }
        List<GuestReport> guests = new ArrayList<>(earlier);
        for (int i = 0; i < changedGuests.size(); i++) {
            guests.set(changedGuests.get(i), rest.guests().get(i));
        }
        return guests;
    }
}
