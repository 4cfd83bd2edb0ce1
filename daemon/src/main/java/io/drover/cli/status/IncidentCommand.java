package io.drover.cli.status;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.PeriodOptions;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.IncidentView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.ClusterHealth;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover incident}. */
@Command(
        name = "incident",
        description = "Shows the timeline of the last failure and its recovery."
                + " It includes the first symptom, how the host was fenced, each VM's outage, and what"
                + " you still need to do. Name an earlier incident, or select one with --since and --until.")
public final class IncidentCommand extends BaseCommand.Client {
    @Mixin
    private final PeriodOptions period = new PeriodOptions();

    @Option(names = "--list", description = "List all incidents in the period, newest first.")
    private boolean isList;

    @Parameters(arity = "0..1", paramLabel = "ID", description = "The incident, as --list or an event names it.")
    private String id = "";

    @Override
    protected ExitCode run(ClusterClient client) {
        Surroundings here = program().surroundings();
        GetIncidentRequest.Builder request = GetIncidentRequest.newBuilder().setId(id);
        period.read(here.clock().instant().atZone(here.zone()), request::setSince, request::setUntil);
        // The first question after an election has the whole history read.
        GetIncidentResponse answer = client.read(stub -> stub.getIncident(request.build()), WriteCommand.WITH_HOSTS);
        if (!answer.hasIncident() && !id.isEmpty()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "there is no incident '" + id + "'",
                    "it never existed, its events have been deleted, or it was only a warning",
                    "drover incident --list");
        }
        if (!answer.hasIncident()
                && !request.hasUntil()
                && client.status().getHealth() == ClusterHealth.CLUSTER_HEALTH_NO_COORDINATOR) {
            throw CommandException.of(
                    ExitCode.NO_COORDINATOR,
                    "it is not known whether something has failed",
                    "the cluster has no coordinator, and the events so far show no failure",
                    "see why with: drover status");
        }
        Printer printer = program().printer();
        printer.print(
                () -> ProtoJson.tree(answer),
                () -> isList
                        ? IncidentView.list(answer, here.zone(), printer.colours())
                        : IncidentView.show(answer, here.zone(), printer.colours()));
        return ExitCode.DONE;
    }
}
