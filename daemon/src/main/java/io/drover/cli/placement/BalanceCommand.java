package io.drover.cli.placement;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.BalanceRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover balance}. */
@Command(
        name = "balance",
        description = {
            "Moves at most 20 VMs live: first to where their rules and preferred owners want them, and then to even out the nodes' memory use.",
            "It evens out differences above 10 points, and takes no VM to a node that it prefers less for that."
        })
public final class BalanceCommand extends WriteCommand {
    @Option(names = "--wait", description = "Show progress until the moves have ended.")
    private boolean wait;

    @Override
    protected ExitCode run(ClusterClient client) {
        return carryOut(
                client,
                "balance",
                ClusterClient.WRITE_TRY,
                wait,
                (stub, context) -> stub.balance(
                        BalanceRequest.newBuilder().setContext(context).build()));
    }
}
