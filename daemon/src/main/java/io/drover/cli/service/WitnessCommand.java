package io.drover.cli.service;

import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover witness}. */
@Command(
        name = "witness",
        description = "Runs a witness: the third voter of two nodes, on a machine of its own that runs no VMs.")
public final class WitnessCommand implements Callable<Integer> {
    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The witness's configuration file, with 'role: witness'.")
    private @Nullable Path config;

    @Override
    public Integer call() {
        return RootCommand.services().witness(RequiredPath.of(config));
    }
}
