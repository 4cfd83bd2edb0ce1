package io.drover.cli.cluster;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.QuorumTable;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.AddVoterRequest;
import io.drover.proto.v1.AddVoterResponse;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetQuorumRequest;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RemoveVoterResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.shell.ExitCode;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover quorum}. */
@Command(
        name = "quorum",
        description = "Shows the quorum, and changes which nodes are voters.",
        subcommands = {
            QuorumCommand.Show.class,
            QuorumCommand.AddVoter.class,
            QuorumCommand.RemoveVoter.class,
            QuorumForceCommand.class
        })
public final class QuorumCommand {
    /** {@code drover quorum show}. */
    @Command(
            name = "show",
            description = {
                "Shows the voters, and which further failure would cause a loss of quorum.",
                "Exit code 4: there is no quorum or no coordinator."
            })
    static final class Show extends BaseCommand.Client {
        @Override
        protected ExitCode run(ClusterClient client) {
            QuorumStatus quorum = client.read(stub -> stub.getQuorum(GetQuorumRequest.getDefaultInstance()))
                    .getQuorum();
            Printer printer = program().printer();
            printer.print(() -> ProtoJson.tree(quorum), () -> QuorumTable.show(quorum, printer.colours()));
            return quorum.getSpare() < 0 ? ExitCode.NO_COORDINATOR : ExitCode.DONE;
        }
    }

    /** {@code drover quorum add-voter}. */
    @Command(
            name = "add-voter",
            description = {
                "Makes a node a voter.",
                "The cluster changes one voter at a time."
                        + " Use 'drover quorum show' to see when the change is complete."
            })
    static final class AddVoter extends WriteCommand.OfNode {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "add node " + name + " to the voters",
                    (stub, context) -> stub.addVoter(AddVoterRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .build()),
                    AddVoterResponse::getEffectsList);
        }
    }

    /** {@code drover quorum remove-voter}. */
    @Command(
            name = "remove-voter",
            description = {
                "Removes a node from the voters.",
                "The cluster changes one voter at a time."
                        + " Use 'drover quorum show' to see when the change is complete."
            })
    static final class RemoveVoter extends WriteCommand.OfNode {
        @Option(
                names = "--force",
                description = "Remove the voter even if the cluster loses quorum."
                        + " All leases then expire, and all highly available VMs are paused."
                        + " Requires --yes when run without a terminal.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            BiFunction<ClusterServiceBlockingStub, RequestContext, RemoveVoterResponse> call =
                    (stub, context) -> stub.removeVoter(RemoveVoterRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .setForce(force)
                            .build());
            String title = "remove node " + name + " from the voters";
            return force
                    ? carryOutDanger(
                            client,
                            title + "\n  - even if the cluster loses quorum: all leases then expire, and all highly"
                                    + " available VMs are paused",
                            name,
                            call,
                            RemoveVoterResponse::getEffectsList)
                    : carryOutChange(client, title, call, RemoveVoterResponse::getEffectsList);
        }
    }
}
