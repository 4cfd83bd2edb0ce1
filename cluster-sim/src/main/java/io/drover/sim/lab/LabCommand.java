package io.drover.sim.lab;

import picocli.CommandLine.Command;

/** {@code drover-sim lab}. */
@Command(
        name = "lab",
        description = "Real agents as processes, with real ZooKeeper servers and real guests.",
        mixinStandardHelpOptions = true,
        subcommands = LabRunCommand.class,
        synopsisSubcommandLabel = "COMMAND")
public final class LabCommand {

    /** Called by picocli. */
    public LabCommand() {}
}
