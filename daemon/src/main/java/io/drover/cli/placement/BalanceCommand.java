package io.drover.cli.placement;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.BalanceRequest;
import io.drover.shell.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover balance}. */
@Command(
        name = "balance",
        description = {
            "Balances the hosts with up to 20 live migrations."
                    + " VMs are moved first to satisfy rules and preferred owners, and then to even out memory use.",
            "Memory use is balanced if it differs by more than 10 percentage points."
                    + " A VM is never moved to a less preferred host to balance memory."
        })
public final class BalanceCommand extends WriteCommand {
    @Option(names = "--wait", description = "Show progress until the migrations have finished.")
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
