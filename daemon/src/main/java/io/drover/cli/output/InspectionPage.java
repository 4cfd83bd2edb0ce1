package io.drover.cli.output;

import com.google.common.html.HtmlEscapers;
import com.google.common.io.Resources;
import io.drover.cli.output.Table.Cell;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.text.Printable;
import io.drover.model.text.Summaries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The report of {@code drover inspect} as one page that loads and runs nothing. */
public final class InspectionPage {
    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            """;
    private static final String TERMS = "To drain a host is to move its VMs to other hosts, so that it can be patched."
            + " A role is a VM that a Windows cluster restarts elsewhere if its host fails."
            + " What is not checked never counts as a yes.";

    /** A column whose cells are no longer than this is never wrapped. */
    private static final int SHORT = 22;

    /** A browser would break a date or a cmdlet at its hyphens. */
    private static final Pattern HYPHENATED = Pattern.compile("(?<![\\w-])(?=[\\w-]{3,30}(?![\\w-]))\\w+-[\\w-]+");

    private final StringBuilder html = new StringBuilder(HEAD);
    private final InspectionView view;

    private InspectionPage(InspectionView view) {
        this.view = view;
    }

    public static String of(InspectionView view) throws IOException {
        return new InspectionPage(view).whole();
    }

    private String whole() throws IOException {
        List<EstateReport> estates = view.report().estates();
        boolean hasSeveral = estates.size() > 1;
        String subject = hasSeveral
                ? Summaries.names(estates.stream()
                        .map(estate -> estate.name().replace(", ", " + "))
                        .toList())
                : InspectionView.title(estates.getFirst());
        html.append("<title>" + escaped(subject + ": Hyper-V inspection at " + view.time()) + "</title>\n<style>\n")
                .append(Resources.toString(
                        Resources.getResource(InspectionPage.class, "inspection.css"), StandardCharsets.UTF_8))
                .append("</style>\n");
        add("h1", "", subject);
        add("p", "note", "Hyper-V inspection at " + view.time());
        if (hasSeveral) {
            addVerdict(view.headline(), view.report().findings());
            add("One verdict for each", "", view.overview());
        }
        for (EstateReport estate : estates) {
            if (hasSeveral) {
                add("h2", "", InspectionView.title(estate));
            }
            add(estate);
        }
        html.append("<footer>");
        view.unusedAcceptances().ifPresent(line -> add("p", "", line));
        add("p", "", TERMS);
        add(
                "p",
                "",
                "Made by drover inspect, which changes nothing on the hosts. It does not look for missing updates.");
        return html.append("</footer>\n</html>\n").toString();
    }

    private void add(EstateReport estate) {
        InspectionTables tables = new InspectionTables(estate, view.zone());
        addVerdict(InspectionView.headline(estate), estate.findings());
        addFindings(
                "Findings",
                "TO DO",
                estate.findings().stream()
                        .filter(finding -> !finding.isAccepted())
                        .toList());
        addFindings(
                "Accepted findings",
                "REASON",
                estate.findings().stream().filter(EstateFinding::isAccepted).toList());
        if (estate.verdict() == EstateVerdict.UNREACHABLE) {
            return;
        }
        add(
                "Could each host be drained and rebooted?",
                "",
                estate.kind() == EstateReport.Kind.WINDOWS_CLUSTER
                        ? tables.hosts()
                        : tables.hosts().without("STATE"));
        add("If one node failed now", "", tables.losses());
        add("Windows and its updates", "patches", tables.patches());
        add("What was checked", "", tables.checks());
        add(Quantities.count(estate.vms().size(), "VM"), "", tables.vms());
        view.cluster(estate)
                .ifPresent(cluster -> add("Storage, witness and networks", "", WindowsView.equipment(cluster)));
    }

    private void addVerdict(Cell headline, List<EstateFinding> findings) {
        html.append("<div class=\"verdict " + style(headline) + "\">");
        add("strong", "", headline.text());
        add("p", "", InspectionView.counts(findings));
        html.append("</div>\n");
    }

    private void addFindings(String heading, String lastColumn, List<EstateFinding> findings) {
        if (findings.isEmpty()) {
            return;
        }
        open(
                heading,
                "",
                new Table()
                        .column("WEIGHT")
                        .column("FINDING")
                        .column(lastColumn)
                        .columns());
        for (EstateFinding finding : findings) {
            Cell weight = InspectionView.weight(finding);
            html.append("<tr>");
            add("td", "short " + style(weight), weight.text());
            html.append("<td>" + prose(finding.text()));
            add("small", "", InspectionView.keys(finding));
            html.append("</td>");
            add("td", "", finding.isAccepted() ? finding.reason() : finding.remedy());
            html.append("</tr>\n");
        }
        html.append("</table></div>\n");
    }

    private void add(String heading, String style, Table table) {
        if (table.isEmpty()) {
            return;
        }
        List<Table.Column> columns = table.columns();
        List<List<Cell>> rows = table.rows();
        List<String> styles = IntStream.range(0, columns.size())
                .mapToObj(i -> (rows.stream().allMatch(row -> row.get(i).text().length() <= SHORT) ? "short " : "")
                        + (columns.get(i).right() ? "number " : ""))
                .toList();
        open(heading, style, columns);
        for (List<Cell> row : rows) {
            html.append("<tr>");
            for (int i = 0; i < row.size(); i++) {
                add("td", styles.get(i) + style(row.get(i)), row.get(i).text());
            }
            html.append("</tr>\n");
        }
        html.append("</table></div>\n");
    }

    private void open(String heading, String style, List<Table.Column> columns) {
        add("h3", "", heading);
        html.append("<div class=\"table " + style + "\"><table>\n<thead><tr>");
        columns.forEach(column -> add("th", column.right() ? "number" : "", column.name()));
        html.append("</tr></thead>\n");
    }

    private void add(String element, String style, String text) {
        html.append("<" + element + (style.isEmpty() ? "" : " class=\"" + style + "\"") + ">" + prose(text) + "</"
                + element + ">");
    }

    private static String style(Cell cell) {
        return cell.colour().name().toLowerCase(Locale.ROOT);
    }

    private static String prose(String text) {
        return HYPHENATED.matcher(escaped(text)).replaceAll("<span>$0</span>");
    }

    /** All text passes through here. */
    private static String escaped(String text) {
        return HtmlEscapers.htmlEscaper().escape(Printable.line(text));
    }
}
