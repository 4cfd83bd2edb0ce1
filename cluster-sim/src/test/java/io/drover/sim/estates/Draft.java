package io.drover.sim.estates;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.EmulatedHost;
import io.drover.sim.hyperv.host.Fitting;
import io.drover.sim.hyperv.host.RolePolicy;
import io.drover.sim.hyperv.host.Vm;
import io.drover.sim.hyperv.host.VmTemplate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** A VM that is about to be made. Causes and lookalikes change its fields. */
final class Draft {
    final String name;
    final Set<Fitting> fittings = EnumSet.noneOf(Fitting.class);
    /** What is done to the VM once all VMs run. */
    final List<Consumer<Vm>> later = new ArrayList<>();

    String root;
    long memoryMib = 1024;
    int processors = 2;
    String switchName = EmulatedHosts.SWITCH;
    String version = "9.0";
    long priority = RolePolicy.USUAL.priority();
    List<String> possibleOwners = List.of();
    boolean isOn = true;

    Draft(String name, String root) {
        this.name = name;
        this.root = root;
    }

    String id() {
        return EmulatedHosts.spec(name).id();
    }

    Vm createOn(EmulatedHost host) {
        Vm vm = host.create(
                new VmTemplate(id(), name, memoryMib, processors, root + "\\" + name, switchName, true),
                version,
                List.copyOf(fittings));
        if (isOn) {
            host.startNow(vm);
        }
        return vm;
    }

    RolePolicy policy() {
        return new RolePolicy(priority, List.of(), possibleOwners, List.of(), false);
    }
}
