package io.drover.cli.vm;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.output.RecoveryView;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.FailOverReplicasRequest;
import io.drover.proto.v1.FailOverReplicasResponse;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.TestReplicasRequest;
import io.drover.proto.v1.TestReplicasResponse;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code drover replica}. */
@Command(
        name = "replica",
        description = "Fails VMs over to their Hyper-V replicas, and tests the replicas.",
        subcommands = {ReplicaCommand.FailOver.class, ReplicaCommand.TestFailover.class})
public final class ReplicaCommand {
    /** {@code drover replica failover}. */
    @Command(
            name = "failover",
            description = {
                "Starts the Hyper-V replicas of VMs whose host has failed, in start order."
                        + " Writes that were not replicated are lost.",
                "A fencing device or 'drover node confirm-dead' must have confirmed that the host is off."
                        + " If the cluster has lost quorum, run 'drover quorum force' first.",
                "Requires --yes when run without a terminal."
            })
    static final class FailOver extends ReplicaAction<FailOverReplicasResponse> {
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
                    "2. on a remaining host: drover quorum force --reason TEXT",
                    "3. run this command again");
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
