package io.drover.cli.output;

import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateFinding.Level;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.inspection.InspectionReport;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer of a monitoring plugin, as Nagios, Icinga and their relatives read it.
 *
 * @param figures the performance data; may be empty
 */
public record PluginLine(State state, String text, String figures) {
    /** The option that asks for it. */
    public static final String OPTION = "--nagios";

    /** NRPE cuts a longer line, and with it the figures. */
    private static final int TEXT_MAX = 800;

    public enum State {
        OK(0),
        WARNING(1),
        CRITICAL(2),
        UNKNOWN(3);

        private final int exitCode;

        State(int exitCode) {
            this.exitCode = exitCode;
        }
    }

    /** Describes a command that has come to no verdict. */
    public static PluginLine failed(String why) {
        return new PluginLine(State.UNKNOWN, why.replaceAll("\\s+", " "), "");
    }

    /** Sums an inspection up, with the worst finding that counts. */
    public static PluginLine of(InspectionView view) {
        InspectionReport report = view.report();
        List<EstateFinding> findings = report.findings();
        long critical = InspectionView.count(findings, Level.CRITICAL);
        State state = switch (report.verdict()) {
            case HEALTHY -> State.OK;
            case INCOMPLETE, UNREACHABLE -> State.UNKNOWN;
            case DEGRADED, NO_CLUSTER -> critical > 0 || report.hasSilentCluster() ? State.CRITICAL : State.WARNING;
        };
        List<String> unwell = report.estates().stream()
                .filter(estate -> estate.verdict() != EstateVerdict.HEALTHY)
                .map(InspectionView::title)
                .toList();
        String text = Stream.of(
                        report.estates().size() == 1
                                ? InspectionView.title(report.estates().getFirst())
                                : "",
                        view.headline().text(),
                        InspectionView.counts(findings)
                                + (report.estates().size() == 1 || unwell.isEmpty()
                                        ? ""
                                        : ", in " + Summaries.names(unwell)),
                        findings.stream()
                                .filter(each -> each.countsAs(Level.CRITICAL, Level.WARNING, Level.NOT_CHECKED))
                                .map(EstateFinding::text)
                                .findFirst()
                                .orElse(""))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" - "));
        String figures = "hosts=" + report.hosts().size()
                + " ready="
                + InspectionView.ready(report.hosts())
                + " critical=" + critical
                + " warnings=" + InspectionView.count(findings, Level.WARNING)
                + " not_checked=" + InspectionView.count(findings, Level.NOT_CHECKED)
                + " accepted="
                + findings.stream().filter(EstateFinding::isAccepted).count();
        return new PluginLine(state, text, figures);
    }

    /** Prints the line, and returns the exit code. A bar in a name would pass for the start of the figures, so it becomes a slash. */
    public int print(PrintStream out) {
        out.println(
                "DROVER " + state + " - " + Summaries.cut(Printable.line(text).replace('|', '/'), TEXT_MAX)
                        + (figures.isEmpty() ? "" : " | " + figures));
        out.flush();
        return state.exitCode;
    }
}
