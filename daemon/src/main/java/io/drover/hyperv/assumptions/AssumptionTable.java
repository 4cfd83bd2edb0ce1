package io.drover.hyperv.assumptions;

import io.drover.hyperv.assumptions.AssumptionResult.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a self-test, with one row for every assumption. */
public record AssumptionTable(List<AssumptionResult> rows) {
    /** Combines observations. One contradiction outweighs any number of confirmations. */
    public static AssumptionTable of(List<AssumptionResult> observations) {
        return new AssumptionTable(Stream.of(Assumption.values())
                .map(assumption -> observations.stream()
                        .filter(each -> each.assumption() == assumption)
                        .max(Comparator.comparing(AssumptionResult::status))
                        .orElse(new AssumptionResult(
                                assumption,
                                Status.NOT_TESTED,
                                assumption.coverage().whyUntested())))
                .toList());
    }

    public boolean passed() {
        return rows.stream().noneMatch(AssumptionResult::fails);
    }

    public List<Assumption> with(Status status) {
        return rows.stream()
                .filter(row -> row.status() == status)
                .map(AssumptionResult::assumption)
                .toList();
    }

    private String summary() {
        return "The self-test " + (passed() ? "passed: " : "failed: ")
                + Stream.of(Status.CONFIRMED, Status.CONTRADICTED, Status.NOT_TESTED)
                        .map(status -> with(status).size() + " " + status.text())
                        .collect(Collectors.joining(", "))
                + (rows.stream().allMatch(row -> row.warning().isEmpty()) ? "." : ". Read its warning.");
    }

    /** Formats the table for a console, with details only for measurements and for the rows that are not confirmed. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        for (AssumptionResult row : rows) {
            lines.add(line(row.status().text(), row.assumption().statement()));
            if (row.status() != Status.CONFIRMED) {
                lines.add(line("", "  Reason: " + row.detail()));
                lines.add(line(
                        "",
                        (row.status() == Status.CONTRADICTED ? "  Consequence: " : "  If wrong: ")
                                + row.assumption().consequence()));
            } else if (row.assumption() == Assumption.PAUSE_SPEED) {
                lines.add(line("", "  Measured: " + row.detail()));
            }
            if (!row.warning().isEmpty()) {
                lines.add(line("", "  Warning: " + row.warning()));
            }
        }
        lines.add(summary());
        return lines;
    }

    private static String line(String status, String text) {
        return String.format(Locale.ROOT, "%-14s%s", status, text.replaceAll("\\R", " "));
    }

    public String markdown() {
        StringBuilder text = new StringBuilder("# Drover self-test\n\n" + summary()
                + "\n\n| Result | Assumption | Observed | If it is wrong |\n|---|---|---|---|\n");
        for (AssumptionResult row : rows) {
            String status = row.fails()
                    ? "**" + row.status().text() + "**"
                    : row.status().text();
            String detail = row.detail().replaceAll("\\R", " ").replaceAll("[\\\\|<*`]", "\\\\$0")
                    + (row.warning().isEmpty() ? "" : ". **Warning:** " + row.warning());
            text.append("| "
                    + String.join(
                            " | ",
                            status,
                            row.assumption().statement(),
                            detail,
                            row.assumption().consequence()) + " |\n");
        }
        return text.toString();
    }
}
