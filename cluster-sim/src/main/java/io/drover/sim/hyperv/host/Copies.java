package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.WmiPath;
import io.drover.sim.hyperv.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Copies VMs, under another ID or as another host sees them. */
final class Copies {
    private Copies() {}

    /** Copies a VM without its checkpoints, replacing its ID in every name that contains it. */
    static Vm renamed(Vm vm, String id) {
        Vm copy = new Vm(id, rewritten(vm.settings, vm.id(), id));
        vm.resources.forEach(each -> copy.resources.add(rewritten(each, vm.id(), id)));
        copy.guardians.addAll(vm.guardians);
        copy.isMarkedClustered = vm.isMarkedClustered;
        copy.isDefinedByCaller = true;
        copy.settings.without("Parent");
        copy.state = vm.state;
        copy.isExecuting = vm.isExecuting;
        copy.guest = vm.guest;
        return copy;
    }

    private static CimObject rewritten(CimObject object, String from, String to) {
        CimObject copy = object.copy();
        for (String property : List.of(
                "InstanceID",
                "VirtualSystemIdentifier",
                "Parent",
                "ConfigurationID",
                "ConfigurationFile",
                "GuestStateFile")) {
            object.value(property)
                    .ifPresent(value -> copy.with(property, value.toString().replace(from, to)));
        }
        return copy;
    }

    /** Copies a VM as planned on another host. Paths refer to that host, and connections to its same-named switches. */
    static Vm planned(Vm vm, EmulatedHost target) {
        Vm copy = new Vm(vm.id(), moved(vm.settings, target));
        vm.resources.forEach(each -> copy.resources.add(moved(each, target)));
        copy.inherit(vm, target);
        copy.isPlanned = true;
        copy.configuredAt = target.now();
        copy.stateSince = target.now();
        copy.features = vm.features;
        return copy;
    }

    static VmCheckpoint moved(VmCheckpoint checkpoint, EmulatedHost target) {
        return new VmCheckpoint(
                moved(checkpoint.settings(), target),
                checkpoint.resources().stream()
                        .map(each -> moved(each, target))
                        .collect(Collectors.toCollection(ArrayList::new)));
    }

    private static CimObject moved(CimObject resource, EmulatedHost target) {
        CimObject copy = resource.copy();
        WmiPath.parse(resource.text("Parent"), Schema.VIRTUALIZATION)
                .ifPresent(each -> copy.with("Parent", WmiPath.format(target.hostName(), each)));
        if (resource.type().name().equals("Msvm_EthernetPortAllocationSettingData")) {
            String name = resource.text("LastKnownSwitchName");
            copy.with(
                    "HostResource",
                    target.shape().switches().contains(name)
                            ? List.of(WmiPath.format(target.hostName(), Switches.ref(target.hostName(), name)))
                            : List.of());
        } else if (Fittings.isLun(resource)) {
            copy.with("HostResource", List.of(Fittings.lun(target)));
        }
        return copy;
    }
}
