package io.drover.cli.maintenance;

import io.drover.cli.command.DrainOptions;
import io.drover.cli.shell.CommandException;
import io.drover.cli.shell.Durations;
import io.drover.cli.shell.ExitCode;
import io.drover.engine.maintenance.MaintenanceTask;
import io.drover.engine.maintenance.MaintenanceTerms;
import io.drover.engine.maintenance.MaintenanceTerms.Reboots;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What to do on each host. It is not stored: it may hold secrets, and would run under another person's account. */
final class MaintenanceOptions {

    @Option(
            names = "--command",
            paramLabel = "COMMAND",
            description = "Runs here in a shell, with the host's name in DROVER_NODE. Exit code 0 means success.")
    private String line = "";

    @Option(
            names = "--reboots",
            description = "The command restarts the host or its agent: wait until that has happened.")
    private boolean reboots;

    @Option(
            names = "--reboot-command",
            paramLabel = "COMMAND",
            description =
                    "Runs if --command exits with 3010 or 194, which says that the host needs a reboot. The run then waits until that has happened.")
    private String rebootLine = "";

    @Mixin
    private DrainOptions staying = new DrainOptions();

    @Option(
            names = "--max-failures",
            paramLabel = "N",
            description = "Go on until more hosts than this have failed. Default: 0.")
    private int maxFailures;

    @Option(
            names = "--limit",
            paramLabel = "DURATION",
            converter = Durations.class,
            description = "The longest time for the command, for a drain and for each wait. Default: 1h.")
    private Duration limit = Duration.ofHours(1);

    boolean hasCommand() {
        return !line.isEmpty();
    }

    MaintenanceTerms terms() {
        if (reboots && !rebootLine.isBlank()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--reboots and --reboot-command exclude each other",
                    "drover maintenance run --help");
        }
        if (line.isBlank() || maxFailures < 0) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--command is missing, or --max-failures is negative",
                    "drover maintenance run --help");
        }
        Reboots otherwise = rebootLine.isBlank() ? Reboots.NEVER : Reboots.ON_REQUEST;
        return new MaintenanceTerms(staying.policy(), reboots ? Reboots.ALWAYS : otherwise, maxFailures, limit);
    }

    String line(MaintenanceTask task) {
        return task == MaintenanceTask.COMMAND ? line : rebootLine;
    }
}
