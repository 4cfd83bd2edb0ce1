package io.drover.cli.cluster;

import io.drover.api.json.ProtoJson;
import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.QuorumTable;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.AddVoterRequest;
import io.drover.proto.v1.AddVoterResponse;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetQuorumRequest;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.RemoveVoterRequest;
import io.drover.proto.v1.RemoveVoterResponse;
import io.drover.proto.v1.RequestContext;
import java.util.function.BiFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover quorum}. */
@Command(
        name = "quorum",
        description = "Shows and changes which nodes vote on leases.",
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
                "Shows who votes, and which failure would stop the cluster now.",
                "Exit code 4: too few voters answer, or there is no coordinator."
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
                "Voters change one at a time: 'drover quorum show' says when it is done."
            })
    static final class AddVoter extends WriteCommand.OfNode {
        @Override
        protected ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "have node " + name + " vote on leases",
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
                "Voters change one at a time: 'drover quorum show' says when it is done."
            })
    static final class RemoveVoter extends WriteCommand.OfNode {
        @Option(
                names = "--force",
                description = "Remove it even if too few reachable voters remain. Then no node holds a lease, and all"
                        + " VMs are paused. Without a terminal it needs --yes.")
        private boolean force;

        @Override
        protected ExitCode run(ClusterClient client) {
            BiFunction<ClusterServiceBlockingStub, RequestContext, RemoveVoterResponse> call =
                    (stub, context) -> stub.removeVoter(RemoveVoterRequest.newBuilder()
                            .setContext(context)
                            .setNode(name)
                            .setForce(force)
                            .build());
            String title = "have node " + name + " stop voting on leases";
            return force
                    ? carryOutDanger(
                            client,
                            title
                                    + "\n  - even if too few reachable voters remain: then no node holds a lease, and all VMs"
                                    + " are paused",
                            name,
                            call,
                            RemoveVoterResponse::getEffectsList)
                    : carryOutChange(client, title, call, RemoveVoterResponse::getEffectsList);
        }
    }
}
