package io.drover.cli.service;

import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover agent}. */
@Command(name = "agent", description = "Runs the agent, which is the Drover service on a host.")
public final class AgentCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The agent's configuration file.")
    private @Nullable Path config;

    @Override
    public Integer call() {
        return RootCommand.services().agent(RequiredPath.of(config));
    }
}
