package io.drover.cli.output;

import io.drover.model.problem.WindowsFaults;
import io.drover.model.text.Printable;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.TurnReport;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.TurnReportCodec;
import io.drover.proto.v1.GetConfigResponse;
import io.drover.proto.v1.HostUpdateRecord;
import io.drover.proto.v1.MaintenanceLead;
import io.drover.proto.v1.MaintenanceOrder;
import io.drover.proto.v1.MaintenanceRecord;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows the current or last rolling update, the next window, and each host's last update. */
public record RollingUpdateView(GetConfigResponse config, Instant now, ZoneId zone) {
    public JsonNode tree() {
        ObjectNode tree = ProtoJson.tree(config.getMaintenance());
        JsonNode whole = ProtoJson.tree(config);
        if (config.hasMaintenanceLead()) {
            tree.set("lead", whole.get("maintenanceLead"));
        }
        if (config.hasNextWindow()) {
            tree.set("nextWindow", whole.get("nextWindow"));
        }
        if (config.getHostUpdatesCount() > 0) {
            tree.set("hostUpdates", whole.get("hostUpdates"));
        }
        if (config.getNotPatchedCount() > 0) {
            tree.set("notPatched", whole.get("notPatched"));
        }
        return tree;
    }

    public List<String> lines(boolean colours) {
        MaintenanceRecord run = config.getMaintenance();
        Table table = new Table().column("NODE").column("STATE").column("MESSAGE");
        run.getDoneList().forEach(node -> table.row(node, "Done", ""));
        RollingUpdate read = RollingUpdateCodec.fromProto(run);
        read.failed()
                .forEach((node, setback) ->
                        table.row(node.value(), read.wasCancelledAt(node) ? "Cancelled" : "Failed", setback.why()));
        for (int i = 0; i < run.getPendingCount(); i++) {
            table.row(
                    run.getPending(i),
                    i == 0 ? StateLabels.of(run.getStage()) : "Waiting",
                    i == 0 ? progress(run) : "");
        }
        List<String> lines =
                new ArrayList<>(table.isEmpty() ? List.of("no rolling update is in progress") : table.lines(colours));
        WindowsFaults.notPatched(config.getNotPatchedList()).ifPresent(lines::add);
        if (config.hasNextWindow()) {
            lines.add("the next maintenance window opens at " + Quantities.date(config.getNextWindow(), zone));
        }
        if (config.getHostUpdatesCount() > 0) {
            lines.add("");
            lines.addAll(lastUpdates().lines(colours));
        }
        List<String> reports = Stream.concat(
                        turns(),
                        config.getHostUpdatesList().stream()
                                .flatMap(host -> host.getEarlierTurnsList().stream())
                                .map(TurnReportCodec::fromProto))
                .filter(turn -> turn.endedAt().isPresent() && (turn.isTouched() || turn.isDone()))
                .sorted(Comparator.comparing(TurnReport::begunAt))
                .map(turn ->
                        Quantities.date(Times.toProto(turn.endedAt().get()), zone) + "  " + Printable.line(turn.text()))
                .toList();
        if (!reports.isEmpty()) {
            lines.add("");
            lines.addAll(reports);
        }
        return lines;
    }

    private Stream<TurnReport> turns() {
        return config.getHostUpdatesList().stream()
                .filter(HostUpdateRecord::hasTurn)
                .map(host -> TurnReportCodec.fromProto(host.getTurn()));
    }

    private Table lastUpdates() {
        Table table = new Table().column("NODE").column("LAST UPDATED").column("MISSED UPDATE");
        for (HostUpdateRecord host : config.getHostUpdatesList()) {
            table.row(
                    host.getNode(),
                    host.hasUpdatedAt() ? Quantities.date(host.getUpdatedAt(), zone) : "not recorded",
                    missed(host));
        }
        return table;
    }

    private static String missed(HostUpdateRecord host) {
        String why = host.getMissed().getWhy();
        if (host.getUnproven() && host.getTurn().hasEndedAt()) {
            String cause =
                    host.getTurn().getFailure().isEmpty() ? why : host.getTurn().getFailure();
            return cause.isEmpty() ? "unproven" : "unproven: " + cause;
        }
        return (host.getMissed().getDismissed() ? "dismissed: " : "") + why;
    }

    private String progress(MaintenanceRecord run) {
        MaintenanceLead lead = config.getMaintenanceLead();
        MaintenanceOrder order = lead.getOrder();
        List<String> parts = new ArrayList<>();
        if (run.getRunner().isEmpty()) {
            parts.add("stopped: drover rolling-update resume" + (lead.hasOrder() ? "" : " --command C"));
        } else {
            parts.add("orchestrated by " + run.getRunner());
            if (lead.hasHeardAt()) {
                parts.add("last heartbeat at " + Quantities.date(lead.getHeardAt(), zone));
            }
            if (lead.hasOrder() && Quantities.instant(order.getAt()).isAfter(now)) {
                parts.add("scheduled for " + Quantities.date(order.getAt(), zone));
            }
            if (order.hasUntil()) {
                parts.add("no host starts its update after " + Quantities.date(order.getUntil(), zone));
            }
        }
        parts.add(run.getPaused() ? "paused" : "");
        parts.add(turns().filter(turn -> turn.endedAt().isEmpty())
                .flatMap(turn -> turn.question().stream())
                .map(question -> question.kind().isCheck() ? "checking for updates" : "starting a test VM")
                .findFirst()
                .orElse(lead.getNote()));
        return parts.stream().filter(part -> !part.isEmpty()).collect(Collectors.joining("; "));
    }
}
