package io.drover.cli.output;

import io.drover.platform.messages.TurnReportCodec;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.ProbeStatus;
import io.drover.proto.v1.ShareReach;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;

/** One node in full. */
public final class NodeDetails {
    private NodeDetails() {}

    /** Renders the node, with ages relative to {@code at} and dates in the given zone. */
    public static List<String> show(NodeStatus node, Instant at, ZoneId zone, boolean colours) {
        List<String> lines = new ArrayList<>();
        Details details = new Details(lines);
        Table.Cell state = StateLabels.state(node.getState());
        details.line("node", node.getName());
        details.line(
                "state",
                state.colour().paint(state.text(), colours)
                        + (node.hasSince()
                                ? ", since " + Quantities.duration(Quantities.between(node.getSince(), at))
                                : ""));
        details.line("reason", node.getReason());
        details.line("by", node.getActor());
        Table.Cell drain = StateLabels.drain(node.getDrainStatus());
        String operation = node.getDrainOperation().isEmpty() ? "" : " (" + node.getDrainOperation() + ")";
        details.line("drain", drain.text().isEmpty() ? "" : drain.colour().paint(drain.text(), colours) + operation);
        Table.Cell health = StateLabels.health(node.getHealth());
        details.line(
                "health", health.text().isEmpty() ? "unknown" : health.colour().paint(health.text(), colours));
        details.line("message", node.getMessage());
        details.line("to do", node.getRemedy());
        details.line("heard", node.hasHeardAgo() ? Quantities.age(node.getHeardAgo()) + " ago" : "never");
        Table.Cell lease = StateLabels.lease(node.getLease());
        details.line("lease", lease.colour().paint(lease.text(), colours));
        details.line("vote", vote(node));
        Table.Cell fencing = StateLabels.fencing(node.getFencing());
        details.line(
                "fencing",
                fencing.colour().paint(fencing.text(), colours)
                        + (node.getFencingProof().isEmpty() ? "" : ": " + node.getFencingProof()));
        if (node.hasQuarantinedUntil()) {
            details.line("quarantine", "until " + Quantities.date(node.getQuarantinedUntil(), zone));
        }
        details.line(
                "departures",
                node.getDepartures() == 0
                        ? ""
                        : "became unresponsive "
                                + Quantities.count(Integer.toUnsignedLong(node.getDepartures()), "time") + " recently");
        if (node.getMemoryTotal() > 0) {
            details.line(
                    "memory",
                    Quantities.bytes(node.getMemoryAvailable()) + " available of "
                            + Quantities.bytes(node.getMemoryTotal()));
            details.line(
                    "processors",
                    Integer.toUnsignedString(node.getCpus()) + ", load " + Quantities.percent(node.getCpuLoad()));
        }
        details.line("vms", node.getVmsCount() == 0 ? "none" : String.join(", ", node.getVmsList()));
        if (node.hasWindows()) {
            details.line("windows", WindowsView.place(node.getWindows()));
            details.line("roles", String.join(", ", node.getWindows().getRolesList()));
        }
        details.line("switches", String.join(", ", node.getSwitchesList()));
        node.getSharesList().forEach(share -> details.line("storage", share.getShare() + ": " + reach(share)));
        node.getFaultsList()
                .forEach(fault -> details.line(
                        "fault",
                        Quantities.date(fault.getSince(), zone) + ", health check " + fault.getProbe() + ": "
                                + fault.getEvidence()));
        details.line("unclustered", String.join(", ", node.getOtherVmsList()));
        details.line("migrations", Integer.toUnsignedString(node.getMigrationsRunning()) + " running");

        details.line("grpc", node.getGrpcAddress());
        details.line("http", node.getHttpAddress());
        details.line("version", node.getVersion());
        details.line("updated", node.hasUpdatedAt() ? Quantities.date(node.getUpdatedAt(), zone) : "");
        details.line(
                "pending",
                node.hasPendingUpdates()
                        ? TurnReportCodec.fromProto(node.getPendingUpdates()).text(at, Integer.MAX_VALUE)
                        : "");
        if (node.getProbesCount() > 0) {
            lines.add("");
            lines.addAll(probes(node, at, colours));
        }
        return lines;
    }

    private static String reach(ShareReach share) {
        return switch (share.getState()) {
            case SHARE_STATE_REACHED -> "read in " + Quantities.duration(share.getTime());
            case SHARE_STATE_MISSING -> "unreachable";
            case SHARE_STATE_HUNG -> "not responding";
            case SHARE_STATE_DENIED -> "access is denied";
            case SHARE_STATE_UNKNOWN, SHARE_STATE_UNSPECIFIED, UNRECOGNIZED -> "not known";
        };
    }

    private static String vote(NodeStatus node) {
        if (node.getWitness()) {
            return node.getVoter() ? "yes, as a witness that runs no VMs" : "not yet, as a witness that runs no VMs";
        }
        return node.getVoter() ? "yes" : "no";
    }

    private static List<String> probes(NodeStatus node, Instant at, boolean colours) {
        Table table =
                new Table().column("PROBE").column("LEVEL").column("SINCE").column("EVIDENCE");
        for (ProbeStatus probe : node.getProbesList()) {
            table.row(
                    probe.getName(),
                    StateLabels.health(probe.getLevel()),
                    probe.hasSince() ? Quantities.duration(Quantities.between(probe.getSince(), at)) : "",
                    probe.getEvidence());
        }
        return table.lines(colours);
    }
}
