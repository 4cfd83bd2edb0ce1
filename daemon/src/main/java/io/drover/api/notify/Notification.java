package io.drover.api.notify;

import io.drover.model.NodeId;
import io.drover.model.problem.Fault;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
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
                .sorted(Comparator.comparing(fault -> !fault.kind().isCritical()))
                .toList();
    }

    static String severity(Fault fault) {
        return fault.kind().isCritical() ? "critical" : "warning";
    }

    /** One line that names the worst fault. */
    String title() {
        List<String> lines = lines();
        String first = lines.get(0);
        return "[" + cluster + "] " + (first.length() > TITLE_MAX ? first.substring(0, TITLE_MAX) + "..." : first)
                + (lines.size() > 1 ? " (and " + (lines.size() - 1) + " more)" : "");
    }

    String text() {
        return String.join("\n", lines()) + "\n\nDrover cluster " + cluster + ", sent by " + sender + " at "
                + at.truncatedTo(ChronoUnit.SECONDS) + ". \"drover status\" shows the present state.";
    }

    private List<String> lines() {
        List<String> lines = Stream.concat(
                        begun.stream().map(fault -> severity(fault).toUpperCase(Locale.ROOT) + ": " + fault.line()),
                        over.stream().map(fault -> "OVER: " + fault.line()))
                .toList();
        return lines.isEmpty() ? List.of("TEST: notifications reach you") : lines;
    }
}
