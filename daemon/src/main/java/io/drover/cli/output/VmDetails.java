package io.drover.cli.output;

import static io.drover.model.vm.VmSpec.SETTINGS;

import io.drover.model.vm.Protection;
import io.drover.model.vm.ReplicationRole;
import io.drover.platform.messages.SettingFields;
import io.drover.platform.messages.VmHosts;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.Disk;
import io.drover.proto.v1.MachineSpec;
import io.drover.proto.v1.MigrationResult;
import io.drover.proto.v1.MoveProgress;
import io.drover.proto.v1.Outlook;
import io.drover.proto.v1.VmFailure;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmStatus;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One VM in full. */
public final class VmDetails {
    private VmDetails() {}

    /** Renders the VM, with ages relative to {@code at}. */
    public static List<String> show(VmStatus vm, Instant at, ZoneId zone, boolean colours) {
        List<String> lines = new ArrayList<>();
        Details details = new Details(lines);
        Table.Cell state = StateLabels.state(vm.getState());
        details.line("vm", vm.getName());
        details.line(
                "state",
                state.colour().paint(state.text(), colours)
                        + (vm.hasSince()
                                ? ", since " + Quantities.duration(Quantities.between(vm.getSince(), at))
                                : ""));
        details.line("desired", StateLabels.of(vm.getDesired()));
        details.line(
                "protection",
                StateLabels.protection(StateLabels.protectionLevel(vm))
                        + (vm.getObstacle().isEmpty() ? "" : ": " + vm.getObstacle()));
        details.line("message", vm.getMessage());
        details.line("to do", vm.getRemedy());
        details.line("detail", vm.getDetail());
        details.line("node", VmHosts.of(vm).isEmpty() ? "none" : VmHosts.of(vm));
        if (vm.hasFailover()) {
            Outlook outlook = vm.getFailover();
            details.line(
                    "failover",
                    outlook.getPossible()
                            ? StateLabels.failover(outlook)
                            : (VmProtection.of(vm) == Protection.REPLICA
                                            ? "not automatic: "
                                            : outlook.getNotChecked() ? "not checked: " : "not possible: ")
                                    + outlook.getWhy());
            details.line("failover time", outlook.hasEstimate() ? EstimateView.summary(outlook.getEstimate()) : "");
        }
        if (vm.hasReplication()) {
            ReplicationView.addTo(details, vm.getReplication(), colours);
        }
        // After a failover, the findings above say what to do.
        if (vm.hasReplicaRecovery() && !vm.getReplication().getRole().equals(ReplicationRole.PROMOTED.label())) {
            new RecoveryView(at, zone, colours).addTo(details, vm.getReplicaRecovery());
        }
        details.line("drained from", vm.getDrainedFrom());

        details.line("memory", Quantities.bytes(vm.getMemory()));
        details.line("processors", Integer.toUnsignedString(vm.getCpus()));
        details.line("priority", StateLabels.priority(vm));
        hardware(details, vm.getSpec());
        // Windows has the settings of a role, and counts its failovers.
        if (!vm.getWindowsRole()) {
            settings(details, vm.getSpec());
            details.line("restarts", Integer.toUnsignedString(vm.getRestarts()));
        }
        if (vm.hasMove()) {
            details.line("moving", move(vm.getMove()));
        }
        if (vm.hasLastMigration()) {
            details.line("last move", migration(vm.getLastMigration()));
        }
        for (VmFailure failure : vm.getFailuresList()) {
            details.line(
                    "failure",
                    Quantities.date(failure.getAt(), zone) + " on " + failure.getNode() + ": " + failure.getReason());
        }
        return lines;
    }

    /** Summarizes a move's progress. */
    static String move(MoveProgress move) {
        return StateLabels.lower(move.getKind()) + " " + move.getSource() + " -> " + move.getTarget() + ", "
                + move.getPercent() + " %, " + Quantities.bytes(move.getBytesSent()) + " sent, "
                + Quantities.bytes(move.getBytesLeft()) + " left, " + Quantities.bytes(move.getRate()) + "/s, pass "
                + move.getPasses();
    }

    private static void hardware(Details details, VmSpec spec) {
        for (Disk disk : spec.getDisksList()) {
            String size = disk.hasSize() ? ", " + Quantities.bytes(disk.getSize()) : "";
            details.line("disk", disk.getPath() + " (" + disk.getFormat() + size + ")");
        }
        MachineSpec machine = spec.getMachine();
        if (spec.hasMachine()) {
            details.line(
                    "machine",
                    String.join(
                            ", ",
                            machine.getType(),
                            machine.getProcessor(),
                            machine.getFirmware(),
                            machine.getDiskBus()));
        }
        details.line("boot image", spec.getBootImage());
        details.line("networks", String.join(", ", spec.getNetworksList()));
        details.line("MAC", String.join(", ", machine.getMacAddressesList()));
    }

    private static void settings(Details details, VmSpec spec) {
        Map<String, Object> values = new SettingFields(SETTINGS, VmSpec.getDescriptor()).read(spec);
        values.keySet().removeAll(List.of("memory", "cpus", "priority"));
        values.values().removeIf(List.of()::equals);
        // As "vm set" takes them.
        List<String> settings = values.entrySet().stream()
                .map(value -> SETTINGS.named(value.getKey()).term() + "="
                        + SETTINGS.named(value.getKey()).show(value.getValue()))
                .toList();
        for (int i = 0; i < settings.size(); i++) {
            details.line(i == 0 ? "settings" : "", settings.get(i));
        }
    }

    private static String migration(MigrationResult result) {
        String way = result.getSource() + " -> " + result.getTarget();
        if (!result.getSucceeded()) {
            String end = result.getCancelled() ? " cancelled" : " failed";
            return way
                    + end
                    + (result.getReason().isEmpty()
                            ? ""
                            : ": " + OperationView.withRemedy(result.getReason(), result.getRemedy()));
        }
        return way + " in " + Quantities.duration(result.getDuration()) + ", blackout "
                + Quantities.duration(result.getBlackout()) + ", " + Quantities.bytes(result.getBytes()) + " sent";
    }
}
