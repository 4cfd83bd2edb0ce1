package io.drover.cli.output;

import io.drover.cli.output.Table.Cell;
import io.drover.model.inspection.Acceptances;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateFinding.Level;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.inspection.InspectionReport;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.WindowsCluster;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Words the report of {@code drover inspect} for the console, and its headlines for every other form too. */
public record InspectionView(Inspected inspected, ZoneId zone) {
    InspectionReport report() {
        return inspected.report();
    }

    /** Returns the verdict on all estates. */
    Cell headline() {
        return headline(report().verdict(), report().hosts());
    }

    static Cell headline(EstateReport estate) {
        return headline(estate.verdict(), estate.hosts());
    }

    private static Cell headline(EstateVerdict verdict, List<JudgedHost> hosts) {
        String answer =
                readiness(hosts) + " could be drained and rebooted now" + (ready(hosts) > 1 ? ", one at a time" : "");
        return switch (verdict) {
            case HEALTHY -> new Cell("Healthy: " + answer, Colour.GREEN);
            case INCOMPLETE -> new Cell("Incomplete: " + answer, Colour.YELLOW);
            case DEGRADED -> new Cell("Degraded: " + answer, Colour.RED);
            case NO_CLUSTER ->
                new Cell("The Windows cluster does not answer, and may have lost its quorum", Colour.RED);
            case UNREACHABLE -> new Cell("No host could be read", Colour.RED);
        };
    }

    static long ready(List<JudgedHost> hosts) {
        return hosts.stream().filter(JudgedHost::isReady).count();
    }

    private static String readiness(List<JudgedHost> hosts) {
        return ready(hosts) + " of " + Quantities.count(hosts.size(), "host");
    }

    static String title(EstateReport estate) {
        return Printable.line(switch (estate.kind()) {
                    case WINDOWS_CLUSTER -> "Windows cluster ";
                    case REPLICA_PAIR -> estate.hosts().size() == 2 ? "Replica pair " : "Replica hosts ";
                    case HOST -> "Host ";
                }
                + estate.name());
    }

    static String counts(List<EstateFinding> findings) {
        long unchecked = count(findings, Level.NOT_CHECKED);
        long accepted = findings.stream().filter(EstateFinding::isAccepted).count();
        return Quantities.count(count(findings, Level.CRITICAL, Level.WARNING), "problem") + " found"
                + (unchecked == 0 ? "" : ", " + unchecked + " not checked")
                + (accepted == 0 ? "" : ", " + accepted + " accepted");
    }

    static long count(List<EstateFinding> findings, Level... levels) {
        return findings.stream().filter(finding -> finding.countsAs(levels)).count();
    }

    /** Returns when the hosts were read. */
    String time() {
        return Quantities.date(Times.toProto(report().at()), zone) + " (" + zone + ")";
    }

    static Cell weight(EstateFinding finding) {
        Cell own = switch (finding.level()) {
            case CRITICAL -> new Cell("critical", Colour.RED);
            case WARNING -> new Cell("warning", Colour.YELLOW);
            case NOT_CHECKED -> new Cell("not checked", Colour.YELLOW);
            case ADVICE -> new Cell("advice", Colour.PLAIN);
        };
        return finding.isAccepted() ? new Cell("accepted (" + own.text() + ")", Colour.PLAIN) : own;
    }

    /** Returns the entries that would accept a finding; empty if it does not count against the verdict anyway. */
    static String keys(EstateFinding finding) {
        return finding.countsAs(Level.CRITICAL, Level.WARNING, Level.NOT_CHECKED)
                ? Summaries.names(finding.keys())
                : "";
    }

    /** Has one row for each estate. */
    Table overview() {
        Table table = new Table()
                .column("CLUSTER, PAIR OR HOST")
                .column("VERDICT")
                .column("COULD BE REBOOTED")
                .column("FINDINGS");
        for (EstateReport estate : report().estates()) {
            String word = switch (estate.verdict()) {
                case HEALTHY -> "Healthy";
                case INCOMPLETE -> "Incomplete";
                case DEGRADED -> "Degraded";
                case NO_CLUSTER -> "Cluster does not answer";
                case UNREACHABLE -> "Not read";
            };
            table.row(
                    title(estate),
                    new Cell(word, headline(estate).colour()),
                    readiness(estate.hosts()),
                    counts(estate.findings()));
        }
        return table;
    }

    Optional<WindowsCluster> cluster(EstateReport estate) {
        return Optional.ofNullable(inspected.clusters().get(estate.name()))
                .filter(_ -> estate.kind() == EstateReport.Kind.WINDOWS_CLUSTER);
    }

    Optional<String> unusedAcceptances() {
        return Optional.of(report().unusedAcceptances().stream()
                        .map(Acceptances.Entry::key)
                        .toList())
                .filter(keys -> !keys.isEmpty())
                .map(keys -> Printable.line("accepted, but not found: " + Summaries.all(keys)));
    }

    /** Returns the lines for a console. Only the page lists the VMs, the checks and the parts that are well. */
    public List<String> lines(boolean colours) {
        List<String> lines =
                new ArrayList<>(List.of(painted(headline(), colours), counts(report().findings()) + ", at " + time()));
        boolean hasSeveral = report().estates().size() > 1;
        if (hasSeveral) {
            lines.add("");
            lines.addAll(overview().lines(colours));
        }
        for (EstateReport estate : report().estates()) {
            Optional<String> summary = cluster(estate)
                    .map(cluster -> Printable.line("Windows cluster "
                            + WindowsView.summary(
                                    cluster.toBuilder().setName(estate.name()).build())));
            if (hasSeveral) {
                lines.addAll(List.of("", Colour.BOLD.paint("== " + summary.orElse(title(estate)), colours)));
            } else {
                summary.ifPresent(lines::add);
            }
            lines.addAll(lines(estate, colours));
        }
        unusedAcceptances().ifPresent(line -> lines.addAll(List.of("", line)));
        return lines;
    }

    private List<String> lines(EstateReport estate, boolean colours) {
        List<String> lines = new ArrayList<>(estate.findings().isEmpty() ? List.of() : List.of(""));
        for (EstateFinding finding : estate.findings()) {
            lines.add(painted(weight(finding), colours) + ": " + Printable.line(finding.text()));
            addDetail(
                    lines,
                    finding.isAccepted() ? "reason" : "to do",
                    finding.isAccepted() ? finding.reason() : finding.remedy());
            addDetail(lines, "to accept", keys(finding));
        }
        InspectionTables tables = new InspectionTables(estate, zone);
        for (Table table : List.of(tables.hosts(), tables.losses(), tables.patches())) {
            if (!table.isEmpty() && estate.verdict() != EstateVerdict.UNREACHABLE) {
                lines.add("");
                lines.addAll(table.lines(colours));
            }
        }
        return lines;
    }

    private static void addDetail(List<String> lines, String label, String text) {
        if (!text.isEmpty()) {
            lines.add("  " + label + ": " + Printable.line(text));
        }
    }

    private static String painted(Cell cell, boolean colours) {
        return cell.colour().paint(cell.text(), colours);
    }
}
