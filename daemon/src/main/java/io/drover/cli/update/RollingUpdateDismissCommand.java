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
        description = "Stops reporting missed updates as problems, for example after you have updated a host yourself.")
final class RollingUpdateDismissCommand extends WriteCommand {
    @Parameters(paramLabel = "NODE", arity = "0..*", split = ",", description = "The hosts. Default: all.")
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
