package io.drover.cli.vm;

import io.drover.cli.cluster.QuorumForceCommand;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Lookup;
import io.drover.cli.node.FencingCommands;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.output.ReplicationView;
import io.drover.client.ClusterClient;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.text.Summaries;
import io.drover.model.vm.ReplicationFindingKind;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.FailOverReplicasRequest;
import io.drover.proto.v1.FailOverReplicasResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HostScript;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.TestReplicasRequest;
import io.drover.proto.v1.TestReplicasResponse;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover replica}. */
@Command(
        name = "replica",
        description = "Fails VMs over to their Hyper-V replicas, and tests the replicas.",
        subcommands = {ReplicaCommand.FailOver.class, ReplicaCommand.Reversal.class, ReplicaCommand.TestFailover.class})
public final class ReplicaCommand {
    /** {@code drover replica failover}. */
    @Command(
            name = "failover",
            description = {
                "Starts the Hyper-V replicas of VMs whose host has failed, in start order."
                        + " Writes that were not replicated are lost.",
                "The cluster needs quorum, and proof that the host is off. Where they are missing, --node asks for the"
                        + " confirmations of 'drover quorum force' and 'drover node confirm-dead', which need --reason.",
                "Requires --yes when run without a terminal. That alone gives neither of those confirmations."
            })
    static final class FailOver extends ReplicaAction<FailOverReplicasResponse> {
        @Option(
                names = "--force-quorum",
                description =
                        "With --node and --yes: force quorum if it is lost. Power off every unresponsive host first.")
        private boolean forcesQuorum;

        @Option(
                names = "--confirm-dead",
                description = "With --node and --yes: confirm that the host is powered off, if nothing proves that.")
        private boolean confirmsDead;

        @Override
        boolean prepare(ClusterClient client) {
            if (host.isEmpty() || isDryRun()) {
                return true;
            }
            if ((forcesQuorum || program().asks())
                    && lacksQuorum(client)
                    && runAsStep(new QuorumForceCommand(), client) != ExitCode.DONE) {
                return false;
            }
            if ((confirmsDead || program().asks()) && lacksProof(client)) {
                FencingCommands.ConfirmDead confirmation = new FencingCommands.ConfirmDead();
                confirmation.name = host;
                return runAsStep(confirmation, client) == ExitCode.DONE;
            }
            return true;
        }

        /** An election alone is no loss of quorum. A mistyped host is found before anything is forced. */
        private boolean lacksQuorum(ClusterClient client) {
            GetStatusResponse status = client.status();
            if (status.getNodesCount() > 0) {
                var _ = Lookup.nodeToFence(status, host);
            }
            return status.getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR
                    ? !status.getQuorate()
                    : status.getQuorum().getSpare() < 0;
        }

        private boolean lacksProof(ClusterClient client) {
            return replicas(request(client, List.of(), host, true)).stream()
                    .flatMap(replica -> replica.getObstaclesList().stream())
                    .anyMatch(obstacle -> obstacle.getKind().equals(ObstacleKind.NOT_CONFIRMED_OFF.label()));
        }

        @Override
        protected ExitCode run(ClusterClient client) {
            requireAnswer("", "loses the writes that were not replicated");
            return super.run(client);
        }

        @Override
        FailOverReplicasResponse send(
                ClusterServiceBlockingStub stub, RequestContext context, List<String> vms, String node) {
            return stub.failOverReplicas(FailOverReplicasRequest.newBuilder()
                    .setContext(context)
                    .addAllVms(vms)
                    .setNode(node)
                    .build());
        }

        @Override
        List<ReplicaRecovery> replicas(FailOverReplicasResponse answer) {
            return answer.getReplicasList();
        }

        @Override
        List<String> lines(RecoveryView view, List<ReplicaRecovery> replicas) {
            return view.failover(replicas);
        }

        @Override
        boolean confirm() {
            return confirmedDanger("writes that were not replicated are lost, and Drover cannot undo this", "failover");
        }

        @Override
        CommandException withoutQuorum(String why) {
            return CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "nothing fails over without quorum",
                    why,
                    "if an unresponsive node can be started, start it; otherwise:",
                    "1. switch every unresponsive host off, and keep it off",
                    host.isEmpty()
                            ? "2. on a remaining host: drover quorum force --reason TEXT"
                            : "2. add --force-quorum --reason TEXT, or run on a remaining host: drover quorum force"
                                    + " --reason TEXT",
                    "3. run this command again");
        }
    }

    /** {@code drover replica reversal}. */
    @Command(
            name = "reversal",
            description = {
                "Prints one PowerShell script for each host, which reverses the replication of all VMs that have failed"
                        + " over to their replicas. The command changes nothing.",
                "The scripts overwrite the old copies. Run them in their order."
            })
    static final class Reversal extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            GetStatusResponse status = Lookup.shown(client.status(), program());
            List<HostScript> scripts = status.getNodesList().stream()
                    .flatMap(node -> node.getReversalList().stream())
                    .toList();
            if (scripts.isEmpty()) {
                requireAllReversed(status);
            }
            program().printer().print(() -> ProtoJson.array(scripts), () -> lines(scripts));
            return ExitCode.DONE;
        }

        private static List<String> lines(List<HostScript> scripts) {
            String warning = "# These scripts overwrite the old copies. To keep one, delete its VM's line in each.";
            return scripts.isEmpty()
                    ? List.of("no VM waits for its replication to be reversed")
                    : Stream.concat(Stream.of(warning), ReplicationView.scripts(scripts).stream())
                            .toList();
        }

        /** A VM has no script while its copies conflict or its host is silent. */
        private static void requireAllReversed(GetStatusResponse status) {
            Set<String> doubtful =
                    Set.of(ReplicationFindingKind.NOT_REVERSED.label(), ReplicationFindingKind.UNREPORTED.label());
            List<String> vms = status.getVmsList().stream()
                    .filter(vm -> vm.getReplication().getFindingsList().stream()
                            .anyMatch(finding -> doubtful.contains(finding.getKind())))
                    .map(VmStatus::getName)
                    .toList();
            if (!vms.isEmpty()) {
                throw CommandException.of(
                        ExitCode.REFUSED,
                        "there is no script for " + Summaries.names(vms),
                        "it is not known which copy is to be overwritten",
                        "see why with: drover vm show VM");
            }
        }
    }

    /** {@code drover replica test}. */
    @Command(
            name = "test",
            description = {
                "Tests the Hyper-V replicas of VMs: starts a test copy without a network,"
                        + " waits for its heartbeat, and removes that copy.",
                "The VMs and their replication continue. Each host runs one test copy at a time."
            })
    static final class TestFailover extends ReplicaAction<TestReplicasResponse> {
        @Override
        TestReplicasResponse send(
                ClusterServiceBlockingStub stub, RequestContext context, List<String> vms, String node) {
            return stub.testReplicas(TestReplicasRequest.newBuilder()
                    .setContext(context)
                    .addAllVms(vms)
                    .setNode(node)
                    .build());
        }

        @Override
        List<ReplicaRecovery> replicas(TestReplicasResponse answer) {
            return answer.getReplicasList();
        }

        @Override
        List<String> lines(RecoveryView view, List<ReplicaRecovery> replicas) {
            return view.test(replicas);
        }

        @Override
        boolean confirm() {
            return confirmed();
        }

        @Override
        CommandException withoutQuorum(String why) {
            return CommandException.of(
                    ExitCode.NO_COORDINATOR, "no replica is tested without quorum", why, "see why with: drover status");
        }
    }
}
