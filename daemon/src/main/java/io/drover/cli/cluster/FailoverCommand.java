package io.drover.cli.cluster;

import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.Quantities;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.ArmResponse;
import io.drover.proto.v1.DisarmRequest;
import io.drover.proto.v1.DisarmResponse;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover failover}. */
@Command(
        name = "failover",
        description = "Suspends automatic failover for planned work, and resumes it.",
        subcommands = {FailoverCommand.Suspend.class, FailoverCommand.Resume.class})
public final class FailoverCommand {
    /** {@code drover failover suspend}. */
    @Command(
            name = "suspend",
            description = {
                "Suspends automatic failover for planned work."
                        + " The cluster stops fencing hosts, and stops starting and moving VMs automatically.",
                "Self-fencing stays active: a host that loses its lease still pauses its highly available VMs."
                        + " For work on a switch, add --tolerate. Requires --reason."
            })
    static class Suspend extends WriteCommand {
        @Option(
                names = "--for",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "Resume automatic failover after this time, such as 2h."
                        + " Default: it stays suspended until you run 'drover failover resume'.")
        private @Nullable Duration length;

        @Option(
                names = "--tolerate",
                paramLabel = "DURATION",
                converter = Durations.class,
                description = "Until automatic failover resumes, pause no VM in a network interruption of up to this"
                        + " length, such as 5m. At most 50m.")
        private @Nullable Duration interruption;

        @Override
        protected final ExitCode run(ClusterClient client) {
            requireReason("why automatic failover is suspended");
            DisarmRequest.Builder request = DisarmRequest.newBuilder();
            String until = "until 'drover failover resume'";
            if (length != null) {
                request.setLength(Quantities.toProto(length));
                until = "for " + Quantities.duration(length);
            }
            if (interruption != null) {
                request.setToleratedInterruption(Quantities.toProto(interruption));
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

    /** {@code drover failover resume}. */
    @Command(
            name = "resume",
            description = "Resumes automatic failover, and ends safe mode."
                    + " The cluster again fences hosts, fails VMs over, evacuates unhealthy hosts and enforces rules.")
    static class Resume extends WriteCommand {
        @Override
        protected final ExitCode run(ClusterClient client) {
            return carryOutChange(
                    client,
                    "resume automatic failover: the cluster will fence hosts, and start and move VMs automatically",
                    (stub, context) ->
                            stub.arm(ArmRequest.newBuilder().setContext(context).build()),
                    ArmResponse::getEffectsList);
        }
    }
}
