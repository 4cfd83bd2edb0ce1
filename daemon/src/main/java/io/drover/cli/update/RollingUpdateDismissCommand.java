package io.drover.cli.update;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.DismissMissedUpdatesRequest;
import io.drover.proto.v1.DismissMissedUpdatesResponse;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code drover rolling-update dismiss}. */
@Command(
        name = "dismiss",
        description =
                "Accepts hosts as they are, for example after you have updated or repaired one yourself."
                        + " Their missed updates are no longer problems. A host that you name is no longer unproven, so its patch may reach the next host.")
final class RollingUpdateDismissCommand extends WriteCommand {
    @Parameters(
            paramLabel = "NODE",
            arity = "0..*",
            split = ",",
            description = "The hosts. Default: all that are not unproven.")
    private List<String> nodes = List.of();

    @Override
    protected ExitCode run(ClusterClient client) {
        DismissMissedUpdatesRequest.Builder request =
                DismissMissedUpdatesRequest.newBuilder().addAllNodes(nodes);
        return carryOutChange(
                client,
                "dismiss missed updates",
                (stub, context) ->
                        stub.dismissMissedUpdates(request.setContext(context).build()),
                DismissMissedUpdatesResponse::getEffectsList);
    }
}
