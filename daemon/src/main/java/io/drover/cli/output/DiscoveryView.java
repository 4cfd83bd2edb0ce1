package io.drover.cli.output;

import io.drover.proto.v1.DiscoveredVm;
import io.drover.proto.v1.Manager;
import java.util.ArrayList;
import java.util.List;

/** The VMs that the hosts have. */
public final class DiscoveryView {
    private DiscoveryView() {}

    /** Renders one row per VM. */
    public static List<String> table(List<DiscoveredVm> vms, boolean colours) {
        Table table = new Table()
                .column("VM")
                .column("NODE")
                .column("STATE")
                .numbers("MEMORY")
                .numbers("CPUS")
                .column("MANAGER")
                .column("GUEST")
                .column("BEST PROTECTION")
                .column("BECAUSE");
        for (DiscoveredVm vm : vms) {
            table.row(
                    withOtherName(vm),
                    vm.getNode(),
                    StateLabels.state(vm.getState()),
                    vm.getMemory() == 0 ? "" : Quantities.bytes(vm.getMemory()),
                    vm.getCpus() == 0 ? "" : vm.getCpus(),
                    StateLabels.of(vm.getManager()),
                    vm.getGuestName(),
                    bestProtectionLevel(vm),
                    because(vm));
        }
        return table.isEmpty() ? List.of("no VM was found") : table.lines(colours);
    }

    /** Renders one paragraph per VM. */
    public static List<String> details(List<DiscoveredVm> vms) {
        List<String> lines = new ArrayList<>();
        for (DiscoveredVm vm : vms) {
            if (!lines.isEmpty()) {
                lines.add("");
            }
            Details details = new Details(lines);
            details.line("vm", vm.getName());
            details.line("on its host", unlessItsName(vm, vm.getNameOnHost()));
            details.line("in the cluster", unlessItsName(vm, vm.getNameInCluster()));
            details.line("node", vm.getNode());
            details.line("state", StateLabels.of(vm.getState()));
            details.line("manager", StateLabels.of(vm.getManager()));
            details.line(
                    "best protection",
                    bestProtectionLevel(vm) + (vm.getObstacle().isEmpty() ? "" : ": " + because(vm)));
            details.line("memory", vm.getMemory() == 0 ? "" : Quantities.bytes(vm.getMemory()));
            details.line("processors", vm.getCpus() == 0 ? "" : Integer.toUnsignedString(vm.getCpus()));
            vm.getDisksList().forEach(disk -> details.line("disk", disk.getPath()));
            details.line("networks", String.join(", ", vm.getNetworksList()));
            details.line("devices", String.join(", ", vm.getDevicesList()));
            details.line("guest", vm.getGuestName());
            details.line("addresses", String.join(", ", vm.getAddressesList()));
            details.line("identifier", vm.getHypervisorId());
            details.line("definition", vm.getDefinition());
        }
        return lines;
    }

    private static String withOtherName(DiscoveredVm vm) {
        String other = unlessItsName(vm, vm.getClustered() ? vm.getNameOnHost() : vm.getNameInCluster());
        return other.isEmpty() ? vm.getName() : vm.getName() + " (" + other + ")";
    }

    private static String unlessItsName(DiscoveredVm vm, String name) {
        return name.equals(vm.getName()) ? "" : name;
    }

    private static String because(DiscoveredVm vm) {
        return vm.getObstacle() + (vm.getManager() == Manager.MANAGER_WINDOWS_CLUSTER ? ", which fails it over" : "");
    }

    private static String bestProtectionLevel(DiscoveredVm vm) {
        return vm.getBestCareValue() == 0 ? "none" : StateLabels.protection(StateLabels.of(vm.getBestCare()));
    }
}
