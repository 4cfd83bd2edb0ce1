package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.report.NodeReport;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds out whether the cluster could start its VMs after all hosts were off. */
public final class ColdStart {
    private ColdStart() {}

    /**
     * Returns the VMs that a node needs before it can start any VM, or nothing if no node is in that trap. A VM counts as
     * a domain controller if the controller's host name is a word of the VM's name.
     */
    public static List<VmId> neededFirst(ClusterView view) {
        return view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .map(NodeReport::loginServers)
                .distinct()
                .map(servers ->
                        servers.stream().map(server -> vmOf(server, view)).toList())
                .filter(vms -> vms.stream().allMatch(Optional::isPresent))
                .flatMap(List::stream)
                .flatMap(Optional::stream)
                .distinct()
                .sorted()
                .toList();
    }

    private static Optional<VmId> vmOf(String server, ClusterView view) {
        Pattern word = Pattern.compile(
                "(?<![\\p{L}\\d])" + Pattern.quote(server.split("\\.", 2)[0]) + "(?![\\p{L}\\d])",
                Pattern.CASE_INSENSITIVE);
        return view.vms().keySet().stream()
                .filter(vm -> word.matcher(vm.value()).find())
                .findFirst();
    }
}
