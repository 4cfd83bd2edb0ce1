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
            "Suspends automatic failover for planned work."
                    + " The cluster stops fencing hosts, and stops starting and moving VMs automatically.",
            "Self-fencing stays active: a host that loses its lease still pauses its highly"
                    + " available VMs. Requires --reason."
        })
public final class DisarmCommand extends WriteCommand {
    @Option(
            names = "--for",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "Resume automatic failover after this time, such as 2h."
                    + " Default: it stays suspended until you run 'drover arm'.")
    private @Nullable Duration length;

    @Override
    protected ExitCode run(ClusterClient client) {
        requireReason("why automatic failover is suspended");
        DisarmRequest.Builder request = DisarmRequest.newBuilder();
        String until = "until 'drover arm'";
        if (length != null) {
            request.setLength(Quantities.toProto(length));
            until = "for " + Quantities.duration(length);
        }
        return carryOutChange(
                client,
                "suspend automatic failover " + until
                        + ": automatic fencing, starts and moves are off; if a host fails, its VMs stay down",
                (stub, context) ->
                        stub.disarm(request.clone().setContext(context).build()),
                DisarmResponse::getEffectsList);
    }
}
