package io.drover.cli.vm;

import io.drover.cli.command.BaseCommand;
import io.drover.cli.command.RootCommand;
import io.drover.cli.command.WriteCommand;
import io.drover.cli.output.DiscoveryView;
import io.drover.cli.output.Printer;
import io.drover.client.ClusterClient;
import io.drover.platform.json.ProtoJson;
import io.drover.proto.v1.DiscoverVmsRequest;
import io.drover.proto.v1.DiscoverVmsResponse;
import io.drover.proto.v1.DiscoveredVm;
import io.drover.shell.ExitCode;
import java.util.List;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover vm discover}. */
@Command(
        name = "discover",
        description = {
            "Lists all VMs on the hosts, including unclustered VMs, and shows what manages each.",
            "Exit code 1: a host was unresponsive, so its VMs are not listed."
        })
final class VmDiscoverCommand extends BaseCommand.Client {
    @Option(names = "--node", paramLabel = "NODE", description = "List only the VMs on this node.")
    private String node = "";

    @Option(names = "--long", description = "Also show disks, switches, devices and addresses.")
    private boolean isLong;

    @Override
    protected ExitCode run(ClusterClient client) {
        DiscoverVmsResponse found = discover(program(), client, node);
        List<DiscoveredVm> vms = found.getVmsList();
        Printer printer = program().printer();
        printer.print(
                () -> ProtoJson.array(vms),
                () -> isLong ? DiscoveryView.details(vms) : DiscoveryView.table(vms, printer.colours()));
        return found.getSilentNodesCount() == 0 ? ExitCode.DONE : ExitCode.FAILED;
    }

    /** Asks one host, or all if the name is empty, and warns of those that do not answer. */
    static DiscoverVmsResponse discover(RootCommand program, ClusterClient client, String node) {
        DiscoverVmsRequest request =
                DiscoverVmsRequest.newBuilder().setNode(node).build();
        // Only the coordinator can answer, so this waits for one as a change does.
        DiscoverVmsResponse found = client.write(stub -> stub.discoverVms(request), WriteCommand.WITH_HOSTS);
        new TreeMap<>(found.getSilentNodesMap())
                .forEach((silent, why) -> program.warn("the VMs of " + silent + " are not listed: " + why));
        return found;
    }
}
