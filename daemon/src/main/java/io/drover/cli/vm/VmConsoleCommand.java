package io.drover.cli.vm;

import io.drover.cli.command.AgentFile;
import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.Lookup;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.Services;
import io.drover.cli.setup.HostDiscovery;
import io.drover.client.ClusterClient;
import io.drover.local.LocalCluster;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.shell.CommandException;
import io.drover.shell.ExitCode;
import io.drover.shell.Surroundings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code drover vm console}. */
@Command(
        name = "console",
        description = {
            "Connects to the serial port of a QEMU guest. Press Ctrl-] to disconnect.",
            "Run it on the VM's host, as root or under the agent's account.",
            "Piped input is sent to the guest. The command then prints the guest's output, and"
                    + " exits after two seconds without output."
        })
final class VmConsoleCommand extends BaseCommand.Client {
    @Parameters(paramLabel = "VM", description = "Name of the VM.")
    private String name = "";

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The agent's configuration file. Default: the configuration of this host, or of"
                    + " the local cluster.")
    private @Nullable Path config;

    @Override
    protected ExitCode run(ClusterClient client) {
        VmStatus vm = Lookup.vm(Lookup.statusWith(client, name), name);
        Services.SerialConsole console = configurations(vm)
                .map(file -> AgentFile.read(file).file())
                .flatMap(file -> RootCommand.services().console(file, vm.getName()).stream())
                .findFirst()
                .orElseThrow(() -> notHere(vm));
        boolean isTerminal = program().surroundings().interactive();
        if (isTerminal) {
            program()
                    .note("connected to " + vm.getName() + " on " + vm.getNode()
                            + "; press Enter for a prompt, or Ctrl-] to disconnect");
        }
        if (!console.attach(isTerminal)) {
            program().note("\n" + vm.getName() + " has stopped, or has moved to another host");
        }
        return ExitCode.DONE;
    }

    private Stream<Path> configurations(VmStatus vm) {
        if (config != null) {
            return Stream.of(config);
        }
        Surroundings surroundings = program().surroundings();
        return Stream.of(
                        LocalCluster.configOf(vm.getNode(), surroundings),
                        new HostDiscovery(surroundings).config(false))
                .filter(Files::exists);
    }

    private static CommandException notHere(VmStatus vm) {
        String what = "VM '" + vm.getName() + "' has no console on this host";
        return vm.getState() == VmState.VM_STATE_OFF || vm.getNode().isEmpty()
                ? CommandException.of(ExitCode.REFUSED, what, "the VM is not running", "start the VM first")
                : CommandException.of(
                        ExitCode.REFUSED,
                        what,
                        "no QEMU process for the VM was found here; the VM is on " + vm.getNode(),
                        "run this command on that host as root, with --config FILE if necessary",
                        "for a Hyper-V guest, use vmconnect");
    }
}
