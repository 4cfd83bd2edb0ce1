package io.drover.cli.cluster;

import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.output.RecoveryView;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.EnsembleServiceGrpc;
import io.drover.proto.v1.ForceEnsembleRequest;
import io.drover.proto.v1.ForceEnsembleResponse;
import io.drover.proto.v1.ForceQuorumRequest;
import io.drover.proto.v1.ForceQuorumResponse;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.ReplicaRecovery;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code drover quorum force}. ZooKeeper comes first, because the voters are changed by a coordinator. */
@Command(
        name = "force",
        description = {
            "Forces quorum, so that the remaining nodes can run the cluster after a majority has"
                    + " failed. Use it only as a last resort."
                    + " The cluster continues with the best remaining copy of its database.",
            "Power off every unresponsive host first."
                    + " If one is still running, its VMs will run on two hosts at once (split brain).",
            "Requires --reason, and --yes when run without a terminal."
                    + " Forced quorum ends when a majority of the nodes is reachable again."
        })
public final class QuorumForceCommand extends WriteCommand {
    private static final String CONFIRMATION = "force";
    private static final Duration WITH_ELECTION = Duration.ofSeconds(50);

    @Override
    protected ExitCode run(ClusterClient client) {
        requireReason("how you verified that the unresponsive hosts are off");
        requireAnswer("");
        ForceEnsembleResponse planned = forceEnsemble(client, true);
        List<String> formerServers = planned.getFormerServersList();
        if (planned.getDroppedCount() > 0 || planned.getAcceptsDamage()) {
            String title = consequences(planned) + replicas(client.status());
            if (isDryRun()) {
                return dryRun(title, planned);
            } else if (!confirmedDanger(title, CONFIRMATION)) {
                return ExitCode.FAILED;
            }
            formerServers = forceEnsemble(client, false).getFormerServersList();
        }
        return forceVoters(client, formerServers);
    }

    private static String consequences(ForceEnsembleResponse planned) {
        String text = "force ZooKeeper to continue";
        if (planned.getDroppedCount() > 0) {
            List<String> lost =
                    planned.getDroppedNodesCount() > 0 ? planned.getDroppedNodesList() : planned.getDroppedList();
            text += " without " + String.join(", ", lost)
                    + "\n  - changes that only those servers have stored are lost"
                    + "\n  - if those servers are still running, the cluster splits in two, and VMs run"
                    + " twice (split brain)";
        }
        String voters = "\n  - afterwards, the quorum of voters is also forced if no majority of them is reachable";
        return planned.getAcceptsDamage()
                ? text + "\n  - no server's data is intact, so the most recent copy is used"
                        + (planned.getNode().isEmpty() ? "" : ", that of " + planned.getNode())
                        + ": all changes after its damage are lost" + voters
                : text + voters;
    }

    /** What a failover would lose decides whether to force. */
    private String replicas(GetStatusResponse status) {
        List<ReplicaRecovery> replicas = RecoveryView.withoutQuorum(status);
        RecoveryView view = new RecoveryView(
                Quantities.instant(status.getAt()),
                program().surroundings().zone(),
                program().colours());
        return replicas.isEmpty()
                ? ""
                : "\n  - no replica starts until you order it:\n    " + String.join("\n    ", view.failover(replicas));
    }

    private ForceEnsembleResponse forceEnsemble(ClusterClient client, boolean isDry) {
        return write(
                client,
                (stub, context) -> EnsembleServiceGrpc.newBlockingStub(stub.getChannel())
                        .withDeadline(stub.getCallOptions().getDeadline())
                        .forceEnsemble(ForceEnsembleRequest.newBuilder()
                                .setContext(context)
                                .build()),
                isDry,
                WITH_ELECTION);
    }

    private ExitCode forceVoters(ClusterClient client, List<String> formerServers) {
        BiFunction<ClusterServiceBlockingStub, RequestContext, ForceQuorumResponse> call =
                (stub, context) -> stub.forceQuorum(ForceQuorumRequest.newBuilder()
                        .setContext(context)
                        .addAllFormerServers(formerServers)
                        .build());
        program().note("waiting for the remaining nodes to report");
        ForceQuorumResponse planned = write(client, call, true);
        GetStatusResponse status = client.status();
        String silent = status.getNodesList().stream()
                .filter(node -> node.getState() == NodeState.NODE_STATE_ISOLATED)
                .map(NodeStatus::getName)
                .collect(Collectors.joining(", "));
        String title = "force quorum with only the reachable nodes";
        if (status.getQuorum().getSpare() < 0 && !silent.isEmpty()) {
            title += "\n  - you confirm that these nodes are off, which Drover cannot verify: " + silent
                    + "\n  - their highly available VMs start on other hosts immediately;"
                    + " a VM that is still running on its"
                    + " old host will corrupt its disks";
        }
        if (isDryRun()) {
            return dryRun(title, planned);
        }
        return confirmedDanger(title, CONFIRMATION)
                ? atOnce(client, call, ForceQuorumResponse::getEffectsList)
                : ExitCode.FAILED;
    }
}
