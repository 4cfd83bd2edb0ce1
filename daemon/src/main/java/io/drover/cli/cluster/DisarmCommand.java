package io.drover.cli.cluster;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.DisarmResponse;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover disarm}. */
@Command(
        name = "disarm",
        description = {
            "Keeps the cluster from acting by itself, for planned work: automatic fencing, starts and"
                    + " moves are off.",
            "Leases still apply: a node that is cut off still pauses its VMs. Needs --reason."
        })
public final class DisarmCommand extends WriteCommand {
    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "Arm it again after this time, such as 2h. Default: only 'drover arm' does.")
    private @Nullable Duration length;

    @Override
    protected ExitCode run(ClusterClient client) {
        requireReason("why automatic action is switched off");
        DisarmRequest.Builder request = DisarmRequest.newBuilder();
        String until = "until 'drover arm'";
        if (length != null) {
            request.setLength(Quantities.toProto(length));
            until = "for " + Quantities.duration(length);
        }
        return carryOutChange(
                client,
                "disarm the cluster " + until
                        + ": automatic fencing, starts and moves are off; VMs of a node that dies stay down",
                (stub, context) ->
                        stub.disarm(request.clone().setContext(context).build()),
                DisarmResponse::getEffectsList);
    }
}
