package io.drover.cli.update;

import io.drover.cli.command.DrainOptions;
import io.drover.model.update.RollingUpdateTask;
import io.drover.model.update.RollingUpdateTerms;
import io.drover.model.update.RollingUpdateTerms.Reboots;
import io.drover.shell.CommandException;
import io.drover.shell.Durations;
import io.drover.shell.ExitCode;
import java.time.Duration;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What to do on each host. It is not stored: it may hold secrets, and would run under another person's account. */
final class RollingUpdateOptions {

    @Option(
            names = "--command",
            paramLabel = "COMMAND",
            description = "The command that updates a host. It runs in a shell on this machine, with the"
                    + " host's name in DROVER_NODE. Exit code 0 means success.")
    private String line = "";

    @Option(
            names = "--reboots",
            description = "Wait for the host or its agent to restart."
                    + " Use this option if the update command itself causes the restart.")
    private boolean reboots;

    @Option(
            names = "--reboot-command",
            paramLabel = "COMMAND",
            description = "The command that reboots a host. It runs if --command exits with 3010 or 194"
                    + " (reboot required). The rolling update then waits for the reboot.")
    private String rebootLine = "";

    @Mixin
    private DrainOptions staying = new DrainOptions();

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
            description = "The time limit for each step: the drain, the update command and each wait. Default: 1h.")
    private Duration limit = Duration.ofHours(1);

    boolean hasCommand() {
        return !line.isEmpty();
    }

    RollingUpdateTerms terms() {
        if (reboots && !rebootLine.isBlank()) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--reboots cannot be combined with --reboot-command",
                    "drover rolling-update run --help");
        }
        if (line.isBlank() || maxFailures < 0) {
            throw CommandException.of(
                    ExitCode.USAGE,
                    "nothing was changed",
                    "--command is missing, or --max-failures is negative",
                    "drover rolling-update run --help");
        }
        Reboots otherwise = rebootLine.isBlank() ? Reboots.NEVER : Reboots.ON_REQUEST;
        return new RollingUpdateTerms(staying.policy(), reboots ? Reboots.ALWAYS : otherwise, maxFailures, limit);
    }

    String line(RollingUpdateTask task) {
        return task == RollingUpdateTask.COMMAND ? line : rebootLine;
    }
}
