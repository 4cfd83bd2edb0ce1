package io.drover.cli.output;

import io.drover.model.text.Printable;
import io.drover.proto.v1.InspectedHost;
import io.drover.proto.v1.Inspection;
import io.drover.proto.v1.InspectionFinding;
import io.drover.proto.v1.InspectionVerdict;
import io.drover.proto.v1.WindowsCluster;
import io.drover.proto.v1.WindowsRuling;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The report of {@code drover inspect}, in the parts that the console and {@link InspectionPage} both show. */
public record InspectionView(Inspection inspection, ZoneId zone) {
    /** A finding under the word for its weight. */
    record Entry(Table.Cell weight, String text, String remedy) {}

    Table.Cell verdict() {
        long ready = inspection.getHostsList().stream()
                .filter(InspectedHost::getReady)
                .count();
        String answer = ready + " of " + Quantities.count(inspection.getHostsCount(), "host")
                + " could be drained and rebooted now" + (ready > 1 ? ", one at a time" : "");
        return switch (inspection.getVerdict()) {
            case INSPECTION_VERDICT_HEALTHY -> new Table.Cell("Healthy: " + answer, Colour.GREEN);
            case INSPECTION_VERDICT_INCOMPLETE -> new Table.Cell("Incomplete: " + answer, Colour.YELLOW);
            case INSPECTION_VERDICT_NO_CLUSTER ->
                new Table.Cell("The Windows cluster does not answer, and may have lost its quorum", Colour.RED);
            case INSPECTION_VERDICT_UNREACHABLE -> new Table.Cell("No host could be read", Colour.RED);
            case INSPECTION_VERDICT_DEGRADED, INSPECTION_VERDICT_UNSPECIFIED, UNRECOGNIZED ->
                new Table.Cell("Degraded: " + answer, Colour.RED);
        };
    }

    String counts() {
        int unchecked = inspection.getNotCheckedCount();
        return Quantities.count(inspection.getProblemsCount(), "problem") + " found"
                + (unchecked == 0 ? "" : ", " + unchecked + " not checked") + ", at "
                + Quantities.date(inspection.getAt(), zone) + " (" + zone + ")";
    }

    /** Returns the findings, the worst first. */
    List<Entry> entries() {
        return Stream.of(
                        inspection.getProblemsList().stream()
                                .map(each -> each.getCritical()
                                        ? entry("critical", Colour.RED, each)
                                        : entry("warning", Colour.YELLOW, each)),
                        inspection.getNotCheckedList().stream().map(each -> entry("not checked", Colour.YELLOW, each)),
                        inspection.getAdviceList().stream().map(each -> entry("advice", Colour.PLAIN, each)))
                .flatMap(entries -> entries)
                .toList();
    }

    private static Entry entry(String weight, Colour colour, InspectionFinding finding) {
        return new Entry(
                new Table.Cell(weight, colour), Printable.line(finding.getText()), Printable.line(finding.getRemedy()));
    }

    Table hosts() {
        Table table = new Table()
                .column("HOST")
                .column("STATE")
                .numbers("RUNNING VMS")
                .column("DRAIN")
                .column("REBOOT ONCE EMPTY")
                .column("WHY NOT");
        for (InspectedHost host : inspection.getHostsList()) {
            List<String> reasons = Stream.of(host.getDrain(), host.getMayGoDown())
                    .flatMap(ruling -> ruling.getReasonsList().stream())
                    .distinct()
                    .toList();
            table.row(
                    host.getName(),
                    host.getState(),
                    host.hasRunningVms() ? host.getRunningVms() : "",
                    WindowsView.answer(host.getDrain()),
                    WindowsView.answer(host.getMayGoDown()),
                    first(reasons));
        }
        return table;
    }

    Table losses() {
        Table table = new Table()
                .column("LOSS OF")
                .column("ROLES FAIL OVER")
                .numbers("MEMORY LEFT")
                .column("WHY NOT");
        for (InspectedHost host : inspection.getHostsList()) {
            if (host.hasFailOver()) {
                WindowsRuling ruling = host.getFailOver();
                long left = host.getMemoryLeft();
                String memory = host.hasMemoryLeft() ? (left < 0 ? "-" : "") + Quantities.bytes(Math.abs(left)) : "";
                table.row(host.getName(), WindowsView.answer(ruling), memory, first(ruling.getReasonsList()));
            }
        }
        return table;
    }

    private static String first(List<String> reasons) {
        return reasons.size() <= 1
                ? String.join("", reasons)
                : reasons.get(0) + " (and " + (reasons.size() - 1) + " more)";
    }

    /** Returns the lines for a console. Only the page lists the parts that are well. */
    public List<String> lines(boolean colours) {
        List<String> lines =
                new ArrayList<>(List.of(verdict().colour().paint(verdict().text(), colours), counts()));
        for (WindowsCluster cluster : inspection.getWindowsClustersList()) {
            lines.add(Printable.line("Windows cluster " + WindowsView.summary(cluster)));
        }
        if (!entries().isEmpty()) {
            lines.add("");
        }
        for (Entry entry : entries()) {
            lines.add(entry.weight().colour().paint(entry.weight().text(), colours) + ": " + entry.text());
            if (!entry.remedy().isEmpty()) {
                lines.add("  to do: " + entry.remedy());
            }
        }
        for (Table table : List.of(hosts(), losses())) {
            if (!table.isEmpty() && inspection.getVerdict() != InspectionVerdict.INSPECTION_VERDICT_UNREACHABLE) {
                lines.add("");
                lines.addAll(table.lines(colours));
            }
        }
        return lines;
    }
}
