package io.drover.cli.output;

import io.drover.model.text.Printable;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.RehearsalResult;
import io.drover.proto.v1.RehearsalStep;
import io.drover.proto.v1.RehearsalVerdict;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the steps of a test failover, and what the hosts keep of it. */
public final class TestFailoverView {
    private static final double MILLIS_PER_SECOND = 1000;

    private TestFailoverView() {}

    /** The columns are fixed, because each line is printed before the next is known. */
    public static String step(RehearsalStep step, int nodeWidth, boolean colours) {
        Table.Cell verdict = switch (step.getVerdict()) {
            case REHEARSAL_VERDICT_PASSED ->
                step.getWarning().isEmpty()
                        ? new Table.Cell("passed   ", Colour.GREEN)
                        : new Table.Cell("warning  ", Colour.YELLOW);
            case REHEARSAL_VERDICT_FAILED -> new Table.Cell("FAILED   ", Colour.RED);
            default -> new Table.Cell("not tried", Colour.YELLOW);
        };
        String took = step.getVerdict() == RehearsalVerdict.REHEARSAL_VERDICT_NOT_TRIED
                ? ""
                : String.format(
                        Locale.ROOT, "%.1f s", Times.fromProto(step.getTook()).toMillis() / MILLIS_PER_SECOND);
        return String.format(
                Locale.ROOT,
                "%s  %7s  %s  %-25s  %s",
                verdict.colour().paint(verdict.text(), colours),
                took,
                step.getNode()
                        + " ".repeat(Math.max(0, nodeWidth - step.getNode().length())),
                step.getName(),
                Printable.line(step.getDetail() + (step.getWarning().isEmpty() ? "" : "; " + step.getWarning())));
    }

    /** Returns a table after an empty line, or nothing if there are no results. */
    public static List<String> results(List<RehearsalResult> results, ZoneId zone, boolean colours) {
        DateTimeFormatter times =
                DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(zone);
        Table table = new Table()
                .column("NODE")
                .column("TESTED")
                .column("WHEN")
                .column("SHARE")
                .column("MEANING");
        for (RehearsalResult result : results) {
            table.row(
                    result.getNode(),
                    outcome(result),
                    result.hasAt() ? times.format(Times.fromProto(result.getAt())) : "",
                    result.getShare(),
                    Stream.of(meaning(result), result.getDetail())
                            .filter(text -> !text.isEmpty())
                            .collect(Collectors.joining("; ")));
        }
        return table.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(""), table.lines(colours).stream()).toList();
    }

    private static Table.Cell outcome(RehearsalResult result) {
        return switch (result.getOutcome()) {
            case REHEARSAL_OUTCOME_NEVER -> new Table.Cell("never", Colour.YELLOW);
            case REHEARSAL_OUTCOME_FAILED -> new Table.Cell("failed", Colour.RED);
            case REHEARSAL_OUTCOME_TAKEOVERS, REHEARSAL_OUTCOME_CHECKPOINTS -> new Table.Cell("yes", Colour.GREEN);
            default -> new Table.Cell("unknown", Colour.PLAIN);
        };
    }

    private static String meaning(RehearsalResult result) {
        return switch (result.getOutcome()) {
            case REHEARSAL_OUTCOME_NEVER -> "run a test failover with: drover host test-failover";
            case REHEARSAL_OUTCOME_FAILED ->
                "the host imports failed-over VMs in place, so they cannot move back to their former hosts";
            case REHEARSAL_OUTCOME_TAKEOVERS ->
                "failover works; stale registrations are removed, except for VMs that keep checkpoints";
            case REHEARSAL_OUTCOME_CHECKPOINTS ->
                "failover works; stale registrations are removed, even for VMs with checkpoints";
            default -> "";
        };
    }
}
