package io.drover.cli.vm;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A command that acts on VMs, one after the other. */
abstract class VmsCommand extends WriteCommand {
    static final String NAMES = "Names of the VMs, or patterns with * and ?.";

    @Parameters(paramLabel = "VM", arity = "1..*", description = NAMES)
    private List<String> given = List.of();

    abstract ExitCode run(ClusterClient client, String name);

    @Override
    protected final ExitCode run(ClusterClient client) {
        return new VmNames(given).each(program(), client, name -> run(client, name));
    }
}
