package io.drover.api.notify;

import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultGroup;
import io.drover.model.problem.FaultKind;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.RemedyText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One message. One without faults is a test.
 *
 * @param sender the node that sends it
 * @param over faults that have ended, with the text that they began with
 */
public record Notification(String cluster, NodeId sender, Instant at, List<Fault> begun, List<Fault> over) {
    private static final int TITLE_MAX = 120;

    /** Puts critical faults first. */
    public Notification {
        begun = worstFirst(begun);
        over = worstFirst(over);
    }

    private static List<Fault> worstFirst(List<Fault> faults) {
        return faults.stream()
                .sorted(Comparator.comparing(fault -> !fault.isCritical()))
                .toList();
    }

    /** One line with the title of the worst problem. */
    public String title() {
        List<List<String>> sections = sections();
        // After a number of VMs that are still down, problems that are over would read as further VMs.
        boolean tellsFailover = begun.stream().anyMatch(fault -> fault.kind() == FaultKind.FAILOVER);
        int more = (tellsFailover ? FaultGroup.of(begun).size() : sections.size()) - 1;
        return "[" + cluster + "] " + Summaries.cut(sections.get(0).get(0), TITLE_MAX)
                + (more > 0 ? " (and " + more + " more)" : "");
    }

    /** The whole message as plain text. */
    public String text() {
        return sections().stream()
                        .map(lines -> String.join("\n  ", lines) + "\n\n")
                        .collect(Collectors.joining()) + "Drover cluster " + cluster + ", sent by " + sender + " at "
                + at.truncatedTo(ChronoUnit.SECONDS) + ". \"drover status\" shows the present state.";
    }

    /** Returns the lines of each cause. The first is its heading. */
    private List<List<String>> sections() {
        List<List<String>> sections = Stream.concat(
                        FaultGroup.of(begun).stream().map(Notification::beginning),
                        FaultGroup.of(over).stream().map(Notification::end))
                .toList();
        return sections.isEmpty() ? List.of(List.of("TEST: notifications reach you")) : sections;
    }

    private static List<String> beginning(FaultGroup group) {
        List<String> lines = new ArrayList<>();
        String severity = group.others().isEmpty() ? group.lead().severityWord() : group.severityWord();
        lines.add(severity.toUpperCase(Locale.ROOT) + ": " + group.title());
        group.all().forEach(fault -> {
            lines.addAll(fault.details());
            toDo(group.besidesLead(fault)).ifPresent(line -> lines.add("  " + line));
        });
        toDo(group.lead().toDo()).ifPresent(lines::add);
        return lines;
    }

    private static Optional<String> toDo(Remedy remedy) {
        return remedy.isEmpty() ? Optional.empty() : Optional.of("to do: " + RemedyText.of(remedy));
    }

    private static List<String> end(FaultGroup group) {
        return Stream.concat(Stream.of("OVER: " + group.title()), group.all().map(fault -> "was: " + fault.line()))
                .toList();
    }
}
