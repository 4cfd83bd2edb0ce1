package io.drover.cli.output;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.GetAvailabilityResponse;
import io.drover.proto.v1.Uptime;
import io.drover.proto.v1.VmAvailability;
import io.drover.proto.v1.VmOutage;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Shows the VMs' months and outages, as tables or as CSV. */
public record UptimeView(GetAvailabilityResponse answer, ZoneId zone) {
    /** Unknown time up to this part of the uptime, 26 s of a month, makes no range. */
    private static final int NEGLIGIBLE_PART = 100_000;

    public List<String> lines(boolean colours) {
        if (answer.getVmsCount() == 0) {
            return List.of("there is no uptime data for that period");
        }
        Table months = new Table()
                .column("VM")
                .column("MONTH")
                .numbers("UP")
                .numbers("UNPLANNED")
                .numbers("PLANNED")
                .numbers("UNKNOWN");
        Table outages = new Table()
                .column("VM")
                .column("DOWN SINCE")
                .numbers("FOR")
                .column("KIND")
                .column("ON")
                .column("WHY");
        for (VmAvailability vm : answer.getVmsList()) {
            String name = vm.getVm() + (vm.getRemoved() ? " (removed)" : "");
            vm.getMonthsList().forEach(month -> addRow(months, name, month.getMonth(), month));
            if (vm.getMonthsCount() > 1) {
                addRow(months, name, "total", vm.getAll());
            }
            vm.getOutagesList()
                    .forEach(outage -> outages.row(
                            vm.getVm(),
                            Quantities.date(outage.getSince(), zone),
                            Quantities.duration(outage.getLength()) + (outage.getOngoing() ? " so far" : ""),
                            kind(outage),
                            outage.getHost(),
                            outage.getWhy()));
        }
        if (answer.hasAll() && answer.getVmsCount() > 1) {
            addRow(months, "all " + answer.getVmsCount() + " VMs", "total", answer.getAll());
        }
        List<String> lines = new ArrayList<>(List.of(
                "from " + Quantities.date(answer.getSince(), zone) + " to " + Quantities.date(answer.getUntil(), zone),
                ""));
        lines.addAll(months.lines(colours));
        lines.add("");
        lines.addAll(outages.isEmpty() ? List.of("no outages are recorded") : outages.lines(colours));
        return Collections.unmodifiableList(lines);
    }

    private static void addRow(Table months, String name, String period, Uptime sum) {
        months.row(
                name,
                period,
                sum.hasShare() ? range(sum) + " %" : "",
                length(sum.getUnplanned()),
                length(sum.getPlanned()),
                length(sum.getUnknown()));
    }

    /** The lower end counts unknown time as downtime. */
    private static String range(Uptime month) {
        Duration up = Times.fromProto(month.getUp());
        Duration all = up.plus(Times.fromProto(month.getUnplanned())).plus(Times.fromProto(month.getUnknown()));
        String most = percent(month.getShare());
        String least = isNegligible(month) ? most : percent((double) up.toMillis() / all.toMillis());
        return least.equals(most) ? most : least + " to " + most;
    }

    /** The seconds around an election say nothing about a month, and would make every figure a range. */
    private static boolean isNegligible(Uptime month) {
        Duration unknown = Times.fromProto(month.getUnknown());
        return unknown.multipliedBy(NEGLIGIBLE_PART).compareTo(Times.fromProto(month.getUp())) <= 0;
    }

    /** Rounds down, so that only a month without an outage has 100. */
    private static String percent(double share) {
        return BigDecimal.valueOf(share)
                .movePointRight(2)
                .setScale(3, RoundingMode.DOWN)
                .toPlainString();
    }

    private static String length(com.google.protobuf.Duration time) {
        return Times.fromProto(time).isZero() ? "" : Quantities.duration(time);
    }

    private static String kind(VmOutage outage) {
        return outage.getPlanned() ? "planned" : "unplanned";
    }

    public List<String> monthsAsCsv() {
        List<String> lines = new ArrayList<>(List.of("VM,Month,Percent up,Seconds up,Unplanned,Planned,Unknown"));
        answer.getVmsList()
                .forEach(vm -> vm.getMonthsList()
                        .forEach(month -> lines.add(String.join(
                                ",",
                                cell(vm.getVm()),
                                month.getMonth(),
                                month.hasShare() ? percent(month.getShare()) : "",
                                seconds(month.getUp()),
                                seconds(month.getUnplanned()),
                                seconds(month.getPlanned()),
                                seconds(month.getUnknown())))));
        return lines;
    }

    public List<String> outagesAsCsv() {
        List<String> lines = new ArrayList<>(List.of("VM,Since,Seconds,Kind,Cause,Host"));
        answer.getVmsList()
                .forEach(vm -> vm.getOutagesList()
                        .forEach(outage -> lines.add(String.join(
                                ",",
                                cell(vm.getVm()),
                                Quantities.date(outage.getSince(), zone),
                                seconds(outage.getLength()),
                                kind(outage),
                                outage.getCause(),
                                outage.getHost()))));
        return lines;
    }

    private static String seconds(com.google.protobuf.Duration time) {
        return String.valueOf(Times.fromProto(time).plusMillis(500).toSeconds());
    }

    /**
     * A VM's name has no quotation mark, and does not begin like a formula. But a spreadsheet that separates cells by
     * semicolons may begin a cell inside the name.
     */
    private static String cell(String name) {
        String text = name.replaceAll(";(?=\\h*[=+@-])", ";'");
        return text.contains(",") || text.contains(";") ? '"' + text + '"' : text;
    }
}
