package io.drover.sim;

import picocli.CommandLine.Command;

/** {@code drover-sim model}. */
@Command(
        name = "model",
        description = "Searches the model of leases, failovers, migrations and changes of voters.",
        mixinStandardHelpOptions = true,
        subcommands = {ModelListCommand.class, ModelCheckCommand.class},
        synopsisSubcommandLabel = "COMMAND")
public final class ModelCommand {

    /** Called by picocli. */
    public ModelCommand() {}
}
