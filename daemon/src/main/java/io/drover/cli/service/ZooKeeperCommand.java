package io.drover.cli.service;

import io.drover.cli.command.RequiredPath;
import io.drover.cli.command.RootCommand;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover zookeeper}. */
@Command(
        name = "zookeeper",
        description = "Runs an embedded ZooKeeper server for the cluster database."
                + " The agent starts and supervises this process.")
public final class ZooKeeperCommand implements Callable<Integer> {
    @Option(names = "--config", required = true, paramLabel = "FILE", description = "The server's configuration file.")
    private @Nullable Path config;

    @Override
    public Integer call() {
        return RootCommand.services().zookeeper(RequiredPath.of(config));
    }
}
