package io.drover.cli.cluster;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.shell.ExitCode;
import io.drover.proto.v1.ArmRequest;
import io.drover.proto.v1.ArmResponse;
import picocli.CommandLine.Command;

/** {@code drover arm}. */
@Command(
        name = "arm",
        description = "Resumes automatic failover after 'drover disarm'."
                + " The cluster again fences hosts, fails VMs over, evacuates unhealthy hosts and" + " enforces rules.")
public final class ArmCommand extends WriteCommand {
    @Override
    protected ExitCode run(ClusterClient client) {
        return carryOutChange(
                client,
                "resume automatic failover: the cluster will fence hosts, and start and move" + " VMs automatically",
                (stub, context) ->
                        stub.arm(ArmRequest.newBuilder().setContext(context).build()),
                ArmResponse::getEffectsList);
    }
}
