package io.drover.cli.output;

import io.drover.model.vm.Protection;
import io.drover.platform.messages.VmHosts;
import io.drover.platform.messages.VmProtection;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables of nodes and VMs. */
final class StatusTables {
    private StatusTables() {}

    /**
     * Renders one row per node. The verdict has told the messages of some.
     *
     * @param needsQuorum whether leases and votes matter to any VM
     */
    static List<String> nodes(List<NodeStatus> nodes, Set<String> toldAbove, boolean needsQuorum, boolean colours) {
        Table table = new Table()
                .column("NODE")
                .column("STATE")
                .column("DRAIN")
                .column("LEASE")
                .column("VOTE")
                .column("HEARD")
                .numbers("VMS")
                .numbers("CPU")
                .numbers("MEMORY")
                .column("MESSAGE");
        for (NodeStatus node : nodes) {
            boolean known = node.getMemoryTotal() > 0;
            table.row(
                    node.getName(),
                    StateLabels.state(node.getState()),
                    StateLabels.drain(node.getDrainStatus()),
                    StateLabels.lease(node.getLease()),
                    node.getVoter() ? (node.getWitness() ? "witness" : "yes") : "no",
                    node.hasHeardAgo() ? Quantities.age(node.getHeardAgo()) : "",
                    node.getWitness() ? "" : vmCount(node),
                    known ? Quantities.percent(node.getCpuLoad()) : "",
                    known
                            ? Quantities.share(node.getMemoryTotal() - node.getMemoryAvailable(), node.getMemoryTotal())
                            : "",
                    toldAbove.contains(node.getName()) ? "see above" : node.getMessage());
        }
        return (needsQuorum ? table : table.without("LEASE").without("VOTE")).lines(colours);
    }

    /** Counts a role once, whether or not it is monitored. */
    private static long vmCount(NodeStatus node) {
        return Stream.concat(node.getVmsList().stream(), node.getWindows().getRolesList().stream())
                .distinct()
                .count();
    }

    /** Renders one row per VM. */
    static List<String> vms(List<VmStatus> vms, Instant at, boolean colours) {
        Table table = new Table()
                .column("VM")
                .column("STATE")
                .column("NODE")
                .numbers("MEMORY")
                .numbers("CPUS")
                .column("PRIORITY")
                .column("SINCE")
                .column("MESSAGE");
        for (VmStatus vm : vms) {
            table.row(
                    vm.getName(),
                    StateLabels.state(vm.getState()),
                    vm.hasMove()
                            ? vm.getMove().getSource() + " -> " + vm.getMove().getTarget()
                            : VmHosts.of(vm),
                    Quantities.bytes(vm.getMemory()),
                    vm.getCpus(),
                    StateLabels.priority(vm),
                    vm.hasSince() ? Quantities.duration(Quantities.between(vm.getSince(), at)) : "",
                    message(vm));
        }
        return table.lines(colours);
    }

    private static String message(VmStatus vm) {
        String protection = switch (vm.getCare()) {
            case CARE_WATCHED ->
                vm.getWindowsRole() && vm.getMessage().isEmpty()
                        ? "monitor only, Windows fails it over"
                        : "monitor only";
            case CARE_MOVED ->
                VmProtection.of(vm) == Protection.REPLICA ? "recoverable from a replica" : "migration only";
            default -> "";
        };
        // The message comes last, because it may end with a command.
        return Stream.of(
                        protection,
                        vm.hasMove() ? vm.getMove().getPercent() + " %" : "",
                        OperationView.withRemedy(vm.getMessage(), vm.getRemedy()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
    }

    static boolean needsAttention(NodeStatus node) {
        return node.getState() != NodeState.NODE_STATE_UP || !node.getMessage().isEmpty();
    }

    static boolean needsAttention(VmStatus vm) {
        return vm.getState()
                        != (vm.getDesired() == DesiredState.DESIRED_STATE_OFF
                                ? VmState.VM_STATE_OFF
                                : VmState.VM_STATE_RUNNING)
                || !vm.getRemedy().isEmpty();
    }
}
