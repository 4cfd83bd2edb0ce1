package io.drover.cli.service;

import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover guard}. */
@Command(
        name = "guard",
        description = "Runs the watchdog process. It pauses this host's highly available VMs before the"
                + " lease expires if the agent fails to. The agent starts and supervises this process.")
public final class WatchdogCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The agent's configuration file.")
    private @Nullable Path config;

    @Override
    public Integer call() {
        return RootCommand.services().watchdog(RequiredPath.of(config));
    }
}
