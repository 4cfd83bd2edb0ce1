package io.drover.cli;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.BalanceRequest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover balance}. */
@Command(
        name = "balance",
        description = {
            "Evens out the nodes' memory use with at most 20 live migrations.",
            "It acts on differences above 10 points. It breaks no rule, and takes no VM to a node that it prefers less."
        })
final class BalanceCommand extends WriteCommand {
    @Option(names = "--wait", description = "Show progress until the moves have ended.")
    private boolean wait;

    @Override
    ExitCode run(ClusterClient client) {
        return carryOut(
                client,
                "balance",
                ClusterClient.WRITE_TRY,
                wait,
                (stub, context) -> stub.balance(
                        BalanceRequest.newBuilder().setContext(context).build()));
    }
}
