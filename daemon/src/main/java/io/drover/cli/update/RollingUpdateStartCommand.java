package io.drover.cli.update;

import io.drover.cli.command.Choices;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.PeriodOptions;
import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.model.update.Immovable;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.Times;
import io.drover.proto.v1.ClusterServiceGrpc.ClusterServiceBlockingStub;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.RequestContext;
import io.drover.proto.v1.StartMaintenanceRequest;
import io.drover.proto.v1.StartMaintenanceResponse;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover rolling-update start}. */
@Command(
        name = "start",
        description = {
            "Starts or schedules a rolling update that the cluster orchestrates."
                    + " You can close this terminal afterwards.",
            "Each agent runs the update and reboot commands from its configuration file."
                    + " Options that you omit default to the maintenance.* settings.",
            "--dry-run checks whether each host can be drained, and exits with code 3 if a VM" + " cannot be moved."
        })
final class RollingUpdateStartCommand extends WriteCommand {
    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "When to begin, such as 2am, 'sat 02:00' or '2027-01-09 02:00 UTC'. Default: now.")
    private String at = "";

    @Option(
            names = "--until",
            paramLabel = "TIME",
            description = "Do not start updating another host after this time: a time such as 06:00, or a"
                    + " duration such as 4h, counted from --at.")
    private String until = "";

    @Option(
            names = "--nodes",
            split = ",",
            paramLabel = "NODE",
            description = "The hosts to update, in this order. Default: all hosts that are up, empty ones last.")
    private List<String> nodes = List.of();

    @Option(
            names = "--leave-others",
            description = "Update and reboot a host even if monitor-only or unclustered VMs are still running on it.")
    private boolean leaveOthers;

    @Option(
            names = "--prefer-planned-failover",
            description = "Apply --immovable only to the VMs that cannot leave by a planned failover.")
    private boolean prefersPlannedFailover;

    @Option(
            names = "--immovable",
            paramLabel = "CHOICE",
            converter = Choices.IfImmovable.class,
            description = "What to do with VMs that cannot be migrated."
                    + " fail: the host's update fails; run: leave them running; save or shut-down: save"
                    + " them or shut them down until the host returns to service.")
    private @Nullable Immovable immovable;

    @Option(
            names = "--max-failures",
            paramLabel = "N",
            description = "Stop the rolling update when the update has failed on more than this number of hosts."
                    + " Default: 0.")
    private int maxFailures;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "The time limit for each step: the drain, the update and each wait.")
    private @Nullable Duration limit;

    @Override
    protected ExitCode run(ClusterClient client) {
        StartMaintenanceRequest.Builder request = request(client);
        BiFunction<ClusterServiceBlockingStub, RequestContext, StartMaintenanceResponse> call = (stub, context) ->
                stub.startMaintenance(request.setContext(context).build());
        List<String> obstacles = write(client, call, true).getNotesList();
        obstacles.forEach(program()::warn);
        ExitCode code =
                carryOutChange(client, "start a rolling update", call, StartMaintenanceResponse::getEffectsList);
        if (code == ExitCode.DONE && !isDryRun()) {
            program().note("to follow the progress: drover rolling-update status");
        }
        return isDryRun() && !obstacles.isEmpty() ? ExitCode.REFUSED : code;
    }

    private StartMaintenanceRequest.Builder request(ClusterClient client) {
        if (maxFailures < 0) {
            throw CommandException.of(
                    ExitCode.USAGE, "--max-failures is negative", "", "drover rolling-update start --help");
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
        if (prefersPlannedFailover) {
            request.setPreferPlannedFailover(true);
        }
        if (leaveOthers) {
            request.setLeaveOthers(true);
        }
        Optional.ofNullable(immovable).map(DrainPolicyCodec.IMMOVABLE::toProto).ifPresent(request::setImmovable);
        Optional.ofNullable(limit).map(Times::toProto).ifPresent(request::setLimit);
        return request;
    }
}
