package io.drover.cli.vm;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.KeepVmRequest;
import io.drover.proto.v1.KeepVmResponse;
import io.drover.shell.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm keep}. */
@Command(
        name = "keep",
        description = {
            "Resolves a conflicting copy: selects whether the cluster manages the original VM,"
                    + " or the restored copy or replica that runs in its place.",
            "Turn off the unwanted copy first. This command does not turn it off or delete it."
        })
final class VmKeepCommand extends WriteCommand {
    @Parameters(paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Option(names = "--on", required = true, paramLabel = "NODE", description = "The host of the copy to keep.")
    private String node = "";

    @Override
    protected ExitCode run(ClusterClient client) {
        return carryOutChange(
                client,
                "keep the copy of VM " + name + " on " + node,
                (stub, context) -> stub.keepVm(KeepVmRequest.newBuilder()
                        .setContext(context)
                        .setVm(name)
                        .setNode(node)
                        .build()),
                KeepVmResponse::getEffectsList);
    }
}
