package io.drover.cli.node;

import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.output.StateLabels;
import io.drover.client.ClusterClient;
import io.drover.model.problem.FaultRemedies;
import io.drover.platform.messages.RemedyText;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.ClearQuarantineRequest;
import io.drover.proto.v1.ClearQuarantineResponse;
import io.drover.proto.v1.ConfirmNodeDeadRequest;
import io.drover.proto.v1.ConfirmNodeDeadResponse;
import io.drover.proto.v1.DesiredState;
import io.drover.proto.v1.FenceNodeRequest;
import io.drover.proto.v1.FenceNodeResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.RemoveNodeRequest;
import io.drover.proto.v1.RemoveNodeResponse;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code drover node} commands for nodes that are dead or need fencing. */
public final class FencingCommands {
    private FencingCommands() {}

    /** {@code drover node fence}. */
    @Command(
            name = "fence",
            description = {
                "Fences a node, even if it is healthy, and fails its VMs over to other hosts.",
                "The node's VMs are turned off without a guest shutdown."
                        + " Requires --yes when run without a terminal."
            })
    static final class Fence extends WriteCommand.OfNode {
        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = client.status();
            NodeStatus node = Lookup.nodeToFence(status, name);
            String vms = node.getVmsCount() == 0
                    ? "\n  - the node has no VMs"
                    : "\n  - these VMs are turned off without a guest shutdown: " + String.join(", ", node.getVmsList())
                            + outlook(status, node, "when the node is fenced");
            return carryOutDanger(
                    client,
                    "fence node " + asItIs(node)
                            + "\n  - the voters revoke the node's lease, and its fencing device, if any, powers it off"
                            + vms,
                    name,
                    (stub, context) -> stub.fenceNode(FenceNodeRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .build()),
                    FenceNodeResponse::getEffectsList);
        }
    }

    /** {@code drover node confirm-dead}. */
    @Command(
            name = "confirm-dead",
            description = {
                "Confirms that a node is powered off, so that its VMs fail over immediately."
                        + " Use it when the cluster cannot fence the node.",
                "Drover relies on your confirmation. If the node is still running, its VMs will run"
                        + " on two hosts at once (split brain) and corrupt their disks.",
                "Requires --reason, stating how you verified that the node is off."
                        + " Requires --yes when run without a terminal."
            })
    public static final class ConfirmDead extends WriteCommand.OfNode {
        @Option(
                names = "--force",
                description =
                        "Confirm even if the host shows signs of life, such as an answer on WinRM or a fencing device"
                                + " that reports power, or if the coordinator cannot check that.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            requireReason("how you verified that node " + name + " is off");
            GetStatusResponse status = client.status();
            NodeStatus node = Lookup.nodeToFence(status, name);
            String vms = node.getVmsCount() == 0
                    ? "\n  - the node has no VMs"
                    : outlook(status, node, "immediately")
                            + "\n  - a VM that is still running on the node will run twice (split brain) and"
                            + " corrupt its disks";
            return carryOutDanger(
                    client,
                    "confirm that this node is powered off: " + asItIs(node)
                            + "\n  - Drover relies on your confirmation instead of the voters or a fencing device,"
                            + " and records it in the events with your name" + vms,
                    name,
                    (stub, context) -> stub.confirmNodeDead(ConfirmNodeDeadRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .setForce(force)
                            .build()),
                    ConfirmNodeDeadResponse::getEffectsList);
        }
    }

    /** {@code drover node clear-quarantine}. */
    @Command(
            name = "clear-quarantine",
            description = "Ends the quarantine of a node that failed repeatedly, so that it can run VMs again.")
    static final class ClearQuarantine extends WriteCommand.OfNode {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "end the quarantine of node " + name + ": it can run VMs again, and its failure count is reset",
                    (stub, context) -> stub.clearQuarantine(ClearQuarantineRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .build()),
                    ClearQuarantineResponse::getEffectsList);
        }
    }

    /** {@code drover node remove}. */
    @Command(
            name = "remove",
            description = {
                "Removes only a node's record, so the node rejoins if its agent is started again."
                        + " To remove a failed node for good, use 'drover node evict'.",
                "The node must be down, own no VMs and not be a voter."
            })
    static final class Remove extends WriteCommand.OfNode {
        @Option(names = "--force", description = "Evict the node even if unclustered VMs may still be running on it.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            List<String> notes = client.hasCredentials() ? notesOfEviction(client) : List.of();
            ExitCode code = carryOutChange(
                    client,
                    "evict node " + name + " from the cluster; it rejoins if its agent is started again",
                    (stub, context) -> stub.removeNode(RemoveNodeRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .setForce(force)
                            .build()),
                    RemoveNodeResponse::getEffectsList);
            if (code == ExitCode.DONE) {
                notes.forEach(program()::note);
            }
            return code;
        }

        private List<String> notesOfEviction(ClusterClient client) {
            try {
                return NodeRemoval.ask(client, name, false).getNotesList();
            } catch (CommandException refused) {
                // The removal has its own refusals.
                return List.of();
            }
        }
    }

    /** Says which of a node's VMs fail over, and which do not. */
    private static String outlook(GetStatusResponse status, NodeStatus node, String when) {
        Set<String> manual = status.getVmsList().stream()
                .filter(FencingCommands::staysOff)
                .map(VmStatus::getName)
                .collect(Collectors.toSet());
        return listed(
                        "these VMs start on other hosts " + when + unlessSuspended(status),
                        node.getVmsList().stream()
                                .filter(vm -> !manual.contains(vm))
                                .toList())
                + listed(
                        "these VMs do not fail over, and stay off",
                        node.getVmsList().stream().filter(manual::contains).toList())
                + (RecoveryView.byHost(status.getVmsList()).getOrDefault(node.getName(), List.of()).stream()
                                .anyMatch(RecoveryView::isPossible)
                        ? "\n  - "
                                + RemedyText.of(FaultRemedies.failOver(
                                        "afterwards, you can recover its VMs from their replicas", node.getName()))
                        : "");
    }

    private static boolean staysOff(VmStatus vm) {
        return vm.getCare() == Care.CARE_WATCHED
                || vm.getCare() == Care.CARE_MOVED
                || vm.getPriority() == VmPriority.VM_PRIORITY_NO_AUTO_START
                || vm.getDesired() == DesiredState.DESIRED_STATE_OFF;
    }

    private static String listed(String label, List<String> vms) {
        return vms.isEmpty() ? "" : "\n  - " + label + ": " + String.join(", ", vms);
    }

    private static String asItIs(NodeStatus node) {
        return node.getName() + " (" + StateLabels.of(node.getState())
                + (node.hasHeardAgo()
                        ? ", last heartbeat " + Quantities.age(node.getHeardAgo()) + " ago"
                        : ", no heartbeat received")
                + ")";
    }

    private static String unlessSuspended(GetStatusResponse status) {
        return status.getSettings().getFailover().getDisarmed()
                ? " (only after 'drover failover resume', because automatic failover is suspended)"
                : "";
    }
}
