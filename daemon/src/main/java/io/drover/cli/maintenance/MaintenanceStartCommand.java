package io.drover.cli.maintenance;

import io.drover.cli.client.ClusterClient;
import io.drover.cli.command.Choices;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.PeriodOptions;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.cli.shell.Surroundings;
import io.drover.model.maintenance.Immovable;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.StartMaintenanceRequest;
import io.drover.proto.v1.StartMaintenanceResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover maintenance start}. */
@Command(
        name = "start",
        description = {
            "Has the cluster update one host after the other. This terminal may then be closed.",
            "Each agent runs the commands that its configuration names. What is left out here is taken from the settings maintenance.*.",
            "--dry-run tries each host's drain. Exit code 3: a VM would stay."
        })
final class MaintenanceStartCommand extends WriteCommand {
    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "When to begin, such as 2am, 'sat 02:00' or '2027-01-09 02:00 UTC'. Default: now.")
    private String at = "";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Begin no host after this, such as 06:00, or 4h after --at.")
    private String until = "";

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NODE",
            description = "The hosts, in this order. Default: all that are up.")
    private List<String> nodes = List.of();

    @Option(
            names = "--leave-others",
            description = "Reboot a host under VMs that are only watched, or are not in the cluster.")
    private boolean leaveOthers;

    @Option(
            names = "--immovable",
            paramLabel = "CHOICE",
            converter = Choices.IfImmovable.class,
            description =
                    "For VMs that cannot leave. fail: the host fails; run: they run on; save or shut-down: for the reboot.")
    private @Nullable Immovable immovable;

    @Option(
            names = "--max-failures",
            paramLabel = "N",
            description = "Go on until more hosts than this have failed. Default: 0.")
    private int maxFailures;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "The longest time for an update, for a drain and for each wait.")
    private @Nullable Duration limit;

    @Override
    protected ExitCode run(ClusterClient client) {
        StartMaintenanceRequest.Builder request = request(client);
        BiFunction<ClusterServiceBlockingStub, RequestContext, StartMaintenanceResponse> call = (stub, context) ->
                stub.startMaintenance(request.setContext(context).build());
        List<String> obstacles = write(client, call, true).getNotesList();
        obstacles.forEach(program()::warn);
        ExitCode code =
                carryOutChange(client, "start a maintenance run", call, StartMaintenanceResponse::getEffectsList);
        if (code == ExitCode.DONE && !isDryRun()) {
            program().note("follow it: drover maintenance status");
        }
        return isDryRun() && !obstacles.isEmpty() ? ExitCode.REFUSED : code;
    }

    private StartMaintenanceRequest.Builder request(ClusterClient client) {
        if (maxFailures < 0) {
            throw CommandException.of(
                    ExitCode.USAGE, "--max-failures is negative", "", "drover maintenance start --help");
        }
        Surroundings here = program().surroundings();
        StartMaintenanceRequest.Builder request =
                StartMaintenanceRequest.newBuilder().setMaxFailures(maxFailures);
        Instant now = here.clock().instant();
        ZonedDateTime local = now.atZone(here.zone());
        Instant begin = PeriodOptions.ahead("--at", at, local, now).orElse(now);
        if (begin.isAfter(now)) {
            request.setAt(Times.toProto(begin));
        }
        PeriodOptions.ahead("--until", until, local, begin).map(Times::toProto).ifPresent(request::setUntil);
        if (!nodes.isEmpty()) {
            GetStatusResponse status = client.status();
            nodes.forEach(node -> request.addNodes(Lookup.node(status, node).getName()));
        }
        if (leaveOthers) {
            request.setLeaveOthers(true);
        }
        Optional.ofNullable(immovable).map(DrainPolicyCodec.IMMOVABLE::toProto).ifPresent(request::setImmovable);
        Optional.ofNullable(limit).map(Times::toProto).ifPresent(request::setLimit);
        return request;
    }
}
