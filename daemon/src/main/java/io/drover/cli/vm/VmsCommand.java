package io.drover.cli.vm;

import io.drover.cli.command.WriteCommand;
import io.drover.client.ClusterClient;
import io.drover.shell.ExitCode;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A command that acts on one VM, or on several in one request. */
abstract class VmsCommand extends WriteCommand {
    static final String NAMES = "Names of the VMs, or patterns with * and ?.";

    @Parameters(paramLabel = "VM", arity = "1..*", description = NAMES)
    private List<String> given = List.of();

    abstract ExitCode runForOne(ClusterClient client, String name);

    abstract ExitCode runForSeveral(ClusterClient client, List<String> names);

    @Override
    protected final ExitCode run(ClusterClient client) {
        return new VmNames(given).act(client, name -> runForOne(client, name), names -> runForSeveral(client, names));
    }
}
