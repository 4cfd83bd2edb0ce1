package io.drover.cli.status;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.output.Printer;
import io.drover.cli.output.StatusView;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.platform.polling.MonotonicClock;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.io.PrintStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover status}. */
@Command(
        name = "status",
        description = {
            "Shows the cluster's health, nodes and current problems.",
            "Exit code 0: healthy; 1: degraded; 4: no quorum or no coordinator."
        })
public final class StatusCommand extends BaseCommand.Client {
    private static final String HOME_AND_CLEAR = "\u001b[H\u001b[2J";

    @Option(
            names = "--watch",
            arity = "0..1",
            fallbackValue = "2s",
            paramLabel = "INTERVAL",
            converter = Durations.class,
            description = "Refresh the status, every 2s by default, until Ctrl-C.")
    private @Nullable Duration watch;

    @Option(
            names = "--all",
            description = "List everything. By default, a large cluster shows only what needs attention.")
    private boolean isWhole;

    @Override
    protected ExitCode run(ClusterClient client) {
        return watch == null ? once(client, program().printer()) : watch(client, watch);
    }

    private ExitCode once(ClusterClient client, Printer printer) {
        GetStatusResponse status = client.status();
        printer.print(
                () -> ProtoJson.tree(status),
                () -> program().inLocalTime(new StatusView(status, printer.colours(), isWhole).lines()));
        return verdict(status);
    }

    private ExitCode watch(ClusterClient client, Duration interval) {
        Printer printer = program().printer();
        PrintStream out = program().surroundings().out();
        boolean redraw = printer.forPeople() && program().colours();
        ExitCode verdict = ExitCode.DONE;
        // A closed pipe (drover status --watch | head) shows up as a stream error.
        while (!out.checkError()) {
            try {
                GetStatusResponse status = client.status();
                verdict = verdict(status);
                if (redraw) {
                    out.print(HOME_AND_CLEAR);
                }
                printer.printNext(
                        () -> ProtoJson.tree(status),
                        () -> program().inLocalTime(new StatusView(status, printer.colours(), isWhole).lines()));
                if (printer.forPeople() && !redraw) {
                    out.println();
                }
            } catch (CommandException e) {
                verdict = e.code();
                program().note(e.text());
            }
            if (!MonotonicClock.SYSTEM.sleep(interval)) {
                return verdict;
            }
        }
        return verdict;
    }

    private static ExitCode verdict(GetStatusResponse status) {
        return switch (status.getHealth()) {
            case CLUSTER_HEALTH_HEALTHY -> ExitCode.DONE;
            case CLUSTER_HEALTH_NO_COORDINATOR -> ExitCode.NO_COORDINATOR;
            case CLUSTER_HEALTH_DEGRADED, CLUSTER_HEALTH_UNSPECIFIED, UNRECOGNIZED -> ExitCode.FAILED;
        };
    }
}
