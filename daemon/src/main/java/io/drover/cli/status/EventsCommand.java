package io.drover.cli.status;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.output.EventView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.client.EventFilter;
import io.drover.proto.v1.Event;
import io.drover.proto.v1.ListEventsRequest;
import io.drover.proto.v1.ListEventsResponse;
import io.drover.proto.v1.WatchEventsRequest;
import io.drover.proto.v1.WatchEventsResponse;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code drover events}. */
@Command(name = "events", description = "Shows the cluster's events, oldest first.")
public final class EventsCommand extends BaseCommand.Client {
    private static final int DEFAULT_LIMIT = 100;
    private static final int GREATEST_LIMIT = 10_000;

    @Option(names = "--follow", description = "Follow new events as they happen, until Ctrl-C.")
    private boolean follow;

    @Option(
            names = "--limit",
            paramLabel = "N",
            description = "Show only the newest N events, from 1 to 10000. Default: 100.")
    private int limit = DEFAULT_LIMIT;

    @Mixin
    private final EventOptions filters = new EventOptions();

    @Override
    protected ExitCode run(ClusterClient client) {
        if (limit < 1 || limit > GREATEST_LIMIT) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "--limit: " + limit + " (expected: 1 to " + GREATEST_LIMIT + ")",
                    "",
                    "specify a number in that range");
        }
        Surroundings here = program().surroundings();
        ListEventsRequest request = filters.request(here.clock().instant().atZone(here.zone()))
                .setLimit(limit)
                .build();
        if (follow && request.hasUntil()) {
            throw CommandException.of(
                    ExitCode.USAGE, "--follow cannot be combined with --until", "", "omit --until or --follow");
        }
        return follow ? follow(client, request) : list(client, request);
    }

    private List<Event> past(ClusterClient client, ListEventsRequest request) {
        ListEventsResponse answer = client.read(stub -> stub.listEvents(request));
        if (answer.getSilentNodesCount() > 0) {
            program()
                    .note("events may be missing from these unresponsive nodes: "
                            + String.join(", ", answer.getSilentNodesList()));
        }
        return answer.getEventsList();
    }

    private ExitCode list(ClusterClient client, ListEventsRequest request) {
        List<Event> events = past(client, request);
        Printer printer = program().printer();
        printer.print(
                () -> ProtoJson.array(events),
                () -> EventView.list(events, program().surroundings().zone(), printer.colours()));
        if (events.size() == limit && request.hasSince()) {
            program().note("these are the newest " + limit + "; see more with --limit");
        }
        return ExitCode.DONE;
    }

    private ExitCode follow(ClusterClient client, ListEventsRequest request) {
        Printer printer = program().printer();
        ZoneId zone = program().surroundings().zone();
        EventFilter filter = new EventFilter(request);
        SeenEvents seen = new SeenEvents();
        Consumer<Event> show = event -> {
            // A notice of missing events has no number.
            if (event.getSequence() == 0 || (filter.test(event) && seen.add(event))) {
                printer.printNext(
                        () -> ProtoJson.tree(event), () -> List.of(EventView.line(event, zone, printer.colours())));
            }
        };
        // The stream's backlog is not filtered, and lacks the events of hosts that are gone.
        past(client, request).forEach(show);
        WatchEventsRequest watch =
                WatchEventsRequest.newBuilder().setBacklog(limit).build();
        client.<WatchEventsResponse>follow(stub -> stub.watchEvents(watch), message -> {
            show.accept(message.getEvent());
            return !program().surroundings().out().checkError();
        });
        return ExitCode.DONE;
    }
}
