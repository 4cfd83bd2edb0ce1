package io.drover.cli.output;

import com.google.common.html.HtmlEscapers;
import io.drover.proto.v1.WindowsCluster;
import java.util.List;
import java.util.Locale;

/** The report of {@code drover inspect} as one page that loads and runs nothing. */
public final class InspectionPage {
    private static final String HEAD = """
            <!DOCTYPE html>
            <html lang="en">
            <meta charset="utf-8">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Drover inspection</title>
            <style>
            body { font: 15px/1.45 system-ui, sans-serif; color: #1b1f24; max-width: 70rem; margin: 2rem auto; padding: 0 1rem }
            h1 { font-size: 1.5rem; margin-bottom: 0 }
            h2 { font-size: 1.1rem; margin: 2rem 0 .5rem }
            table { border-collapse: collapse; width: 100% }
            th { font-size: .75rem; color: #57606a; white-space: nowrap }
            th, td { text-align: left; vertical-align: top; padding: .35rem 1rem .35rem 0; border-bottom: 1px solid #d8dee4 }
            td { overflow-wrap: break-word }
            td:first-child { white-space: nowrap }
            td.red, td.yellow, td.green { font-weight: 600; white-space: nowrap }
            tr { break-inside: avoid }
            .red { color: #b42318 }
            .yellow { color: #8a5a00 }
            .green { color: #1a7f37 }
            .number { text-align: right; white-space: nowrap }
            </style>
            """;

    private final StringBuilder html = new StringBuilder(HEAD);

    private InspectionPage() {}

    public static String of(InspectionView view) {
        InspectionPage page = new InspectionPage();
        page.add("h1", view.verdict(), false);
        page.add("p", view.counts());
        Table findings = new Table().column("WEIGHT").column("FINDING").column("TO DO");
        view.entries().forEach(entry -> findings.row(entry.weight(), entry.text(), entry.remedy()));
        page.add("Findings", findings);
        page.add("Could each host be drained and rebooted?", view.hosts());
        page.add("If one node failed now", view.losses());
        for (WindowsCluster cluster : view.inspection().getWindowsClustersList()) {
            page.add(
                    "Windows cluster " + WindowsView.summary(cluster),
                    WindowsView.table(cluster.getName(), WindowsView.partsOf(cluster)));
        }
        page.add("p", "Made by drover inspect, which changes nothing on the hosts.");
        return page.html.append("</html>\n").toString();
    }

    private void add(String heading, Table table) {
        if (table.isEmpty()) {
            return;
        }
        add("h2", heading);
        List<Table.Column> columns = table.columns();
        html.append("<table>\n<thead><tr>");
        columns.forEach(column -> add("th", new Table.Cell(column.name(), Colour.PLAIN), column.right()));
        html.append("</tr></thead>\n");
        for (List<Table.Cell> row : table.rows()) {
            html.append("<tr>");
            for (int i = 0; i < row.size(); i++) {
                add("td", row.get(i), columns.get(i).right());
            }
            html.append("</tr>\n");
        }
        html.append("</table>\n");
    }

    private void add(String element, String text) {
        add(element, new Table.Cell(text, Colour.PLAIN), false);
    }

    /** All text passes through here. */
    private void add(String element, Table.Cell cell, boolean isNumber) {
        String style = cell.colour().name().toLowerCase(Locale.ROOT) + (isNumber ? " number" : "");
        html.append("<" + element + " class=\"" + style + "\">")
                .append(HtmlEscapers.htmlEscaper().escape(cell.text()))
                .append("</" + element + ">");
    }
}
