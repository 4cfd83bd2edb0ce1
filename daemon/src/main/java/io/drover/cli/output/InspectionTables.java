package io.drover.cli.output;

import io.drover.cli.output.Table.Cell;
import io.drover.model.Grade;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.JudgedHost;
import io.drover.model.inspection.JudgedVm;
import io.drover.model.report.PatchLevel;
import io.drover.model.report.PatchLevel.Update;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The tables about one estate of an inspection. The console and {@link InspectionPage} both show them. */
record InspectionTables(EstateReport estate, ZoneId zone) {
    private static final Cell UNREAD = WindowsView.answer(Grade.NOT_CHECKED);
    private static final DateTimeFormatter MINUTE = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm", Locale.ROOT);

    Table hosts() {
        Table table = new Table()
                .column("HOST")
                .column("STATE")
                .numbers("RUNNING VMS")
                .column("DRAIN")
                .column("REBOOT ONCE EMPTY")
                .column("WHY NOT");
        for (JudgedHost host : estate.hosts()) {
            table.row(
                    host.name(),
                    host.state().map(WindowsNodeState::text).orElse(""),
                    host.runningVms().isPresent() ? host.runningVms().getAsLong() : "",
                    WindowsView.answer(host.drain().grade()),
                    WindowsView.answer(host.mayGoDown().grade()),
                    first(Stream.of(host.drain(), host.mayGoDown())
                            .flatMap(answer -> answer.reasons().stream())
                            .distinct()
                            .toList()));
        }
        return table;
    }

    Table losses() {
        Table table = new Table()
                .column("LOSS OF")
                .column("ROLES FAIL OVER")
                .numbers("MEMORY LEFT")
                .column("WHY NOT");
        for (JudgedHost host : estate.hosts()) {
            long left = host.memoryLeft().orElse(0);
            String memory =
                    host.memoryLeft().isPresent() ? (left < 0 ? "-" : "") + Quantities.bytes(Math.abs(left)) : "";
            host.failOver()
                    .ifPresent(answer -> table.row(
                            host.name(), WindowsView.answer(answer.grade()), memory, first(answer.reasons())));
        }
        return table;
    }

    /** Marks what differs from the host that is patched furthest, and a processor that most hosts do not have. */
    Table patches() {
        Table table = new Table()
                .column("HOST")
                .column("WINDOWS")
                .column("BUILD")
                .column("LAST UPDATE")
                .column("LAST BOOT")
                .column("REBOOT PENDING")
                .column("PROCESSOR");
        List<PatchLevel> all = estate.hosts().stream().map(JudgedHost::patches).toList();
        PatchLevel newest = Collections.max(all, PatchLevel.PROGRESS);
        for (JudgedHost host : estate.hosts()) {
            PatchLevel own = host.patches();
            boolean isOtherUpdate = newest.lastUpdate().isPresent()
                    && !own.lastUpdate()
                            .map(Update::id)
                            .equals(newest.lastUpdate().map(Update::id));
            long alike = all.stream()
                    .filter(other -> other.processor().equals(own.processor()))
                    .count();
            long known =
                    all.stream().filter(other -> !other.processor().isEmpty()).count();
            table.row(
                    host.name(),
                    marked(own.windows(), !own.windows().equals(newest.windows()), "differs"),
                    own.build().isPresent() && own.revision().isEmpty()
                            ? marked(own.buildText(), true, own.isOlderThan(newest) ? "older" : "revision not checked")
                            : marked(own.buildText(), own.isOlderThan(newest), "older"),
                    marked(
                            own.lastUpdate()
                                    .map(update -> update.id() + " on " + update.installedOn())
                                    .orElse(""),
                            isOtherUpdate,
                            "differs"),
                    marked(
                            own.bootedAt()
                                    .map(at -> MINUTE.format(at.atZone(zone)))
                                    .orElse(""),
                            false,
                            ""),
                    own.isRebootPending()
                            .map(isPending -> isPending ? new Cell("yes", Colour.YELLOW) : new Cell("no", Colour.PLAIN))
                            .orElse(UNREAD),
                    marked(own.processor(), 2 * alike <= known, "differs"));
        }
        return table;
    }

    private static Cell marked(String text, boolean isOdd, String how) {
        if (text.isEmpty()) {
            return UNREAD;
        }
        return isOdd ? new Cell(text + " (" + how + ")", Colour.YELLOW) : new Cell(text, Colour.PLAIN);
    }

    Table checks() {
        Table table = new Table().column("CHECK").column("RESULT").column("IT PASSES IF");
        estate.checks()
                .forEach((check, outcome) -> table.row(
                        check.topic(),
                        switch (outcome) {
                            case FAILED -> new Cell("failed", Colour.RED);
                            case NOT_CHECKED -> UNREAD;
                            case ACCEPTED -> new Cell("accepted", Colour.PLAIN);
                            case ADVICE -> new Cell("see advice", Colour.PLAIN);
                            case PASSED -> new Cell("passed", Colour.GREEN);
                        },
                        check.condition()));
        return table;
    }

    Table vms() {
        Table table = new Table()
                .column("VM")
                .column("HOST")
                .column("STATE")
                .numbers("MEMORY")
                .numbers("CPUS")
                .numbers("DISKS")
                .column("NOTES")
                .column("COULD MOVE TO");
        boolean hasCluster = estate.kind() == EstateReport.Kind.WINDOWS_CLUSTER;
        for (JudgedVm vm : estate.vms()) {
            table.row(
                    vm.name(),
                    vm.host(),
                    vm.role().equals(Optional.of(RoleState.FAILED))
                            ? new Cell("failed", Colour.RED)
                            : Words.of(vm.state()) + (hasCluster && vm.role().isEmpty() ? ", no role" : ""),
                    vm.memory() > 0 ? Quantities.bytes(vm.memory()) : "",
                    vm.processors() > 0 ? vm.processors() : "",
                    vm.disks() == 0
                            ? ""
                            : vm.disks() + (vm.diskBytes() > 0 ? " (" + Quantities.bytes(vm.diskBytes()) + ")" : ""),
                    String.join(
                            ", ",
                            Stream.concat(vm.replica().map(InspectionTables::replica).stream(), vm.notes().stream())
                                    .toList()),
                    targets(vm));
        }
        return table;
    }

    private static String replica(JudgedVm.Replica replica) {
        return "replicated" + (replica.server().isEmpty() ? "" : " with " + replica.server())
                + replica.age()
                        .map(age -> " ("
                                + (age.toMinutes() < 1
                                        ? "under 1 min"
                                        : Quantities.duration(age.truncatedTo(ChronoUnit.MINUTES)))
                                + " ago)")
                        .orElse("");
    }

    private static Cell targets(JudgedVm vm) {
        return switch (vm.move().grade()) {
            case YES -> new Cell(Summaries.all(vm.targets()), Colour.PLAIN);
            case NOT_CHECKED -> new Cell("not checked: " + first(vm.move().reasons()), Colour.YELLOW);
            case NO ->
                new Cell("none: " + first(vm.move().reasons()), vm.role().isPresent() ? Colour.RED : Colour.PLAIN);
        };
    }

    private static String first(List<String> reasons) {
        return reasons.size() <= 1
                ? String.join("", reasons)
                : reasons.get(0) + " (and " + (reasons.size() - 1) + " more)";
    }
}
