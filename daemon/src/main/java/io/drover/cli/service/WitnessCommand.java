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
        description = "Runs a witness, which is the third voter of a two-host cluster."
                + " It needs a separate machine, and runs no VMs.")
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
