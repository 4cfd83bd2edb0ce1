package io.drover.cli.output;

import io.drover.model.Labelled;
import io.drover.model.text.NameOrder;
import io.drover.model.vm.ReplicationHealth;
import io.drover.proto.v1.HostScript;
import io.drover.proto.v1.ReplicationFinding;
import io.drover.proto.v1.ReplicationStatus;
import io.drover.proto.v1.VmStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Renders the state of Hyper-V Replica. */
public final class ReplicationView {
    private ReplicationView() {}

    /** Returns a table of those VMs that are replicated. */
    public static List<String> table(List<VmStatus> vms, boolean colours) {
        Table table = new Table()
                .column("VM")
                .column("REPLICATION")
                .column("ROLE")
                .column("STATE")
                .column("PEER")
                .column("LAST COPY");
        vms.stream()
                .filter(VmStatus::hasReplication)
                .sorted(Comparator.comparing(VmStatus::getName, NameOrder::compare))
                .forEach(vm -> {
                    ReplicationStatus status = vm.getReplication();
                    table.row(
                            vm.getName(),
                            new Table.Cell(status.getHealth(), colour(status)),
                            status.getRole(),
                            state(status),
                            status.getPeer(),
                            lastCopy(status));
                });
        return table.lines(colours);
    }

    static boolean needsAttention(VmStatus vm) {
        return health(vm.getReplication()) != ReplicationHealth.OK;
    }

    /** Returns each finding with its remedy. */
    public static List<String> findings(List<VmStatus> vms) {
        List<String> lines = new ArrayList<>();
        for (VmStatus vm : vms) {
            for (ReplicationFinding finding : vm.getReplication().getFindingsList()) {
                lines.addAll(List.of("", vm.getName() + ": " + finding.getText(), "  to do: " + finding.getRemedy()));
            }
        }
        return lines;
    }

    /** Returns each script after a blank line and a comment that names its host. */
    public static List<String> scripts(List<HostScript> scripts) {
        List<String> lines = new ArrayList<>();
        for (HostScript script : scripts) {
            lines.addAll(List.of("", "# On " + script.getHost() + ":"));
            lines.addAll(script.getLinesList());
        }
        return lines;
    }

    /** Returns whether the replica is known to be kept current. */
    public static boolean isCurrent(ReplicationStatus status) {
        return health(status).compareTo(ReplicationHealth.WARNING) <= 0;
    }

    static void addTo(Details details, ReplicationStatus status, boolean colours) {
        details.line("replication", colour(status).paint(status.getHealth(), colours));
        details.line("  role", status.getRole());
        details.line("  state", state(status));
        details.line("  peer", status.getPeer());
        details.line("  last copy", lastCopy(status));
        details.line("  interval", status.hasInterval() ? Quantities.duration(status.getInterval()) : "");
        for (ReplicationFinding finding : status.getFindingsList()) {
            details.line("  finding", finding.getText());
            details.line("  to do", finding.getRemedy());
            scripts(finding.getStepsList()).forEach(line -> details.lines().add(("  " + line).stripTrailing()));
            if (finding.getStepsCount() > 0) {
                details.lines().add("");
            }
        }
    }

    private static String state(ReplicationStatus status) {
        return status.getState().replace('_', ' ');
    }

    private static String lastCopy(ReplicationStatus status) {
        return status.hasAge() ? Quantities.duration(status.getAge()) + " ago" : "unknown";
    }

    private static ReplicationHealth health(ReplicationStatus status) {
        return Labelled.find(ReplicationHealth.class, status.getHealth()).orElse(ReplicationHealth.UNKNOWN);
    }

    private static Colour colour(ReplicationStatus status) {
        return switch (health(status)) {
            case OK -> Colour.GREEN;
            case WARNING, UNKNOWN -> Colour.YELLOW;
            case FAILING -> Colour.RED;
        };
    }
}
