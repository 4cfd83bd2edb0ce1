package io.drover.cli.node;

import io.drover.cli.cluster.ClusterCommand;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Choices;
import io.drover.cli.command.DrainOptions;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.NodeDetails;
import io.drover.cli.output.Printer;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.StatusView;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.proto.v1.ClearFaultsRequest;
import io.drover.proto.v1.ClearFaultsResponse;
import io.drover.proto.v1.DrainNodeRequest;
import io.drover.proto.v1.EvacuateNodeRequest;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.ResumeNodeRequest;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover node}. */
@Command(
        name = "node",
        description = "Lists, adds, drains, resumes, fences and evicts nodes.",
        subcommands = {
            NodeCommand.ListNodes.class,
            NodeCommand.Show.class,
            NodeCommand.Drain.class,
            NodeCommand.Resume.class,
            NodeCommand.Evacuate.class,
            ClusterCommand.Token.class,
            ClusterCommand.Join.class,
            NodeLeaveCommand.class,
            NodeEvictCommand.class,
            NodeReplaceCommand.class,
            FencingCommands.Fence.class,
            FencingCommands.ConfirmDead.class,
            FencingCommands.ClearQuarantine.class,
            NodeCommand.ClearFaults.class,
            FencingCommands.Remove.class
        })
public final class NodeCommand {
    /** {@code drover node list}. */
    @Command(name = "list", description = "Lists the nodes.")
    static final class ListNodes extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = Lookup.shown(client.statusOf(), program());
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.array(status.getNodesList()),
                    () -> new StatusView(status, printer.colours()).nodes());
            return ExitCode.DONE;
        }
    }

    /** {@code drover node show}. */
    @Command(name = "show", description = "Shows one node with its lease, vote, fencing state and health checks.")
    static final class Show extends BaseCommand.Client {
        @Parameters(paramLabel = "NODE", description = "Name of the node.")
        private String name = "";

        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = Lookup.shown(client.statusOf(), program());
            NodeStatus node = Lookup.node(status, name);
            Printer printer = program().printer();
            printer.print(
                    () -> ProtoJson.tree(node),
                    () -> NodeDetails.show(
                            node,
                            Quantities.instant(status.getAt()),
                            program().surroundings().zone(),
                            printer.colours()));
            return ExitCode.DONE;
        }
    }

    /** {@code drover node drain}. */
    @Command(
            name = "drain",
            description = {
                "Puts a host into maintenance mode (Paused), and live migrates its VMs to other hosts.",
                "Exit codes with --wait: 0 if the host is drained; 1 if VMs remain; 5 if VMs remain"
                        + " at the deadline. With --dry-run: 3 if a VM cannot be moved."
            })
    static final class Drain extends WriteCommand.OfNode {
        @Option(names = "--wait", description = "Show progress until the drain has ended.")
        private boolean wait;

        @Option(
                names = "--to",
                paramLabel = "NODE",
                description = "The destination host for all VMs. Default: the best host for each VM.")
        private String target = "";

        @Option(
                names = "--deadline",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "Stop trying to move the remaining VMs after this time, such as 10m. Default: no limit.")
        private @Nullable Duration deadline;

        @Option(
                names = "--force",
                description = "If a VM cannot be live migrated, shut it down and start it on another host."
                        + " In a Windows cluster, also drain although the storage is not whole.")
        private boolean force;

        @Mixin
        private DrainOptions staying = new DrainOptions();

        @Override
        protected ExitCode run(ClusterClient client) {
            DrainNodeRequest.Builder request = DrainPolicyCodec.toRequest(
                            staying.policy().withForce(force))
                    .setNode(name)
                    .setTarget(target);
            if (deadline != null) {
                request.setDeadline(Quantities.toProto(deadline));
            }
            return carryOut(
                    client,
                    "drain node " + name,
                    ClusterClient.WRITE_TRY,
                    wait,
                    (stub, context) ->
                            stub.drainNode(request.clone().setContext(context).build()));
        }
    }

    /** {@code drover node resume}. */
    @Command(
            name = "resume",
            description = {
                "Ends a host's maintenance mode, so that it can run VMs again.",
                "To move drained VMs back later, run this command again with --failback immediate. That also brings"
                        + " back the roles of a Windows failover cluster that have failed over."
            })
    static final class Resume extends WriteCommand.OfNode {
        @Option(
                names = "--failback",
                paramLabel = "MODE",
                converter = Choices.Failback.class,
                description = "Which VMs move back. immediate: the VMs that were drained from this host; policy:"
                        + " the VMs that prefer this host; none: no VMs. Default: policy.")
        private FailbackMode failback = FailbackMode.FAILBACK_MODE_POLICY;

        @Option(names = "--wait", description = "Show progress until the VMs have returned.")
        private boolean wait;

        @Override
        protected ExitCode run(ClusterClient client) {
            ResumeNodeRequest.Builder request =
                    ResumeNodeRequest.newBuilder().setNode(name).setFailback(failback);
            ExitCode code = carryOut(
                    client,
                    "resume node " + name,
                    ClusterClient.WRITE_TRY,
                    wait,
                    (stub, context) ->
                            stub.resumeNode(request.clone().setContext(context).build()));
            if (wait && !isDryRun() && code == ExitCode.DONE) {
                // A failback is offered only once this operation has ended.
                String remedy = Lookup.node(Lookup.shown(client.statusOf(), program()), name)
                        .getRemedy();
                if (!remedy.isEmpty()) {
                    program().warn(remedy);
                }
            }
            return code;
        }
    }

    /** {@code drover node evacuate}. */
    @Command(
            name = "evacuate",
            description = "Migrates a host's VMs to other hosts, as far as their capacity allows."
                    + " The host does not enter maintenance mode.")
    static final class Evacuate extends WriteCommand.OfNode {
        @Option(names = "--wait", description = "Show progress until the evacuation has ended.")
        private boolean wait;

        @Override
        protected ExitCode run(ClusterClient client) {
            EvacuateNodeRequest.Builder request =
                    EvacuateNodeRequest.newBuilder().setNode(name);
            return carryOut(
                    client,
                    "evacuate node " + name,
                    ClusterClient.WRITE_TRY,
                    wait,
                    (stub, context) -> stub.evacuateNode(
                            request.clone().setContext(context).build()));
        }
    }

    /** {@code drover node clear-faults}. */
    @Command(
            name = "clear-faults",
            description = "Clears a host's hardware faults after a repair, so that it can run VMs again.")
    static final class ClearFaults extends WriteCommand.OfNode {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "clear the hardware faults of node " + name,
                    (stub, context) -> stub.clearFaults(ClearFaultsRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .build()),
                    ClearFaultsResponse::getEffectsList);
        }
    }
}
