package io.drover.cli.status;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.PeriodOptions;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.IncidentView;
import io.drover.client.ClusterClient;
import io.drover.proto.v1.GetConfigRequest;
import io.drover.proto.v1.GetIncidentRequest;
import io.drover.proto.v1.GetIncidentResponse;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code drover support-bundle}. */
@Command(
        name = "support-bundle",
        description = {
            "Collects diagnostic data into a zip file."
                    + " It contains the last incident, the status, the events and the settings, but no"
                    + " keys or passwords.",
            "Anything that could not be collected is listed in missing.txt."
        })
public final class SupportBundleCommand extends BaseCommand {
    private static final int EVENTS_MAX = 10_000;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "The new file. Default: drover-support-TIME.zip.")
    private @Nullable Path file;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Include this agent configuration file, the logs in the agent's data folder, and the"
                    + " 'logs' folder next to the file.")
    private @Nullable Path config;

    @Option(names = "--log", paramLabel = "FILE", description = "Include the end of this log file. May be repeated.")
    private List<Path> logs = List.of();

    @Mixin
    private final PeriodOptions period = new PeriodOptions();

    @Override
    protected ExitCode run() {
        Surroundings here = program().surroundings();
        ZonedDateTime now = here.clock().instant().atZone(here.zone());
        GetIncidentRequest.Builder incident = GetIncidentRequest.newBuilder();
        period.read(now, incident::setSince, incident::setUntil);
        Path zip = file == null
                ? Path.of("drover-support-" + now.format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT))
                        + ".zip")
                : file;
        SupportBundle bundle = new SupportBundle();
        if (config != null) {
            bundle.addAgent(AgentFile.read(config));
        }
        logs.forEach(log -> bundle.addLog("logs/" + log.getFileName(), log));
        bundle.attempt("the cluster", () -> {
            try (ClusterClient client = program().client()) {
                ask(client, incident.build(), bundle);
            }
        });
        bundle.write(zip);
        bundle.missing().forEach(what -> program().note("missing: " + what));
        program()
                .printer()
                .print(
                        () -> JsonNodeFactory.instance.objectNode().put("file", zip.toString()),
                        () -> List.of("wrote " + zip));
        return ExitCode.DONE;
    }

    private void ask(ClusterClient client, GetIncidentRequest period, SupportBundle bundle) {
        bundle.addJson("status.json", client.status());
        bundle.attempt("the incident", () -> {
            GetIncidentResponse incident =
                    BundleFields.shownOf(client.read(stub -> stub.getIncident(period), WriteCommand.WITH_HOSTS));
            bundle.addJson("incident.json", incident);
            bundle.add(
                    "incident.txt",
                    String.join(
                                    "\n",
                                    IncidentView.show(
                                            incident, program().surroundings().zone(), false)) + "\n");
        });
        ListEventsRequest events =
                ListEventsRequest.newBuilder().setLimit(EVENTS_MAX).build();
        bundle.attempt("the events", () -> bundle.addJson("events.json", client.read(stub -> stub.listEvents(events))));
        bundle.attempt(
                "the settings",
                () -> bundle.addJson(
                        "settings.json", client.read(stub -> stub.getConfig(GetConfigRequest.getDefaultInstance()))));
    }
}
