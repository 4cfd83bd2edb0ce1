package io.drover.engine.coordinator.requests;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.VmId;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.vm.DiskSpec;
import io.drover.model.vm.MachineSpec;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import io.drover.model.vm.VmSpecBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Completes the machine of a VM that is added, so that all of it is on record before the guest first starts. */
final class NewMachines {
    private NewMachines() {}

    /** Returns why the VM cannot have the machine that is asked for, or empty if it can. */
    static Optional<Verdict> refusal(ClusterView view, String what, VmSpec vm) {
        if (!runsQemu(view)) {
            return vm.machine()
                    .filter(machine -> !machine.equals(MachineSpec.DEFAULT))
                    .map(machine -> Verdicts.refused(
                            what,
                            "no node runs QEMU, and these hardware options apply only to QEMU",
                            "leave out the machine, processor, firmware, disk bus and MAC addresses"));
        }
        if (!needsMachine(vm)) {
            return Optional.empty();
        }
        return mistake(view, vm).map(why -> new Verdict.Refused(RequestError.of(ErrorKind.USAGE, what, why)));
    }

    private static Optional<String> mistake(ClusterView view, VmSpec vm) {
        MachineSpec machine = vm.machine().orElse(MachineSpec.DEFAULT);
        if (vm.networks().size() > MachineSpec.CARDS_MAX) {
            return Optional.of(vm.networks().size() + " networks (expected: at most " + MachineSpec.CARDS_MAX + ")");
        }
        if (machine.macAddresses().size() > vm.networks().size()) {
            return Optional.of("it has more MAC addresses than networks (expected: at most one for each)");
        }
        if (machine.firmware() == MachineSpec.Firmware.UEFI && vm.disks().isEmpty()) {
            return Optional.of("it has UEFI and no disk (expected: a disk to keep its UEFI variables beside)");
        }
        Map<String, VmId> used = usedAddresses(view);
        return machine.macAddresses().stream()
                .filter(used::containsKey)
                .findFirst()
                .map(address -> "VM '" + used.get(address) + "' has the MAC address " + address + " already");
    }

    /** Returns the VM as it is recorded. Call only if there is no {@link #refusal}. */
    static VmSpec completed(ClusterView view, VmSpec vm) {
        VmSpecBuilder next = VmSpecBuilder.builder(vm);
        if (!runsQemu(view) || !needsMachine(vm)) {
            return next.machine(Optional.empty()).build();
        }
        MachineSpec machine = vm.machine().orElse(MachineSpec.DEFAULT);
        List<DiskSpec> disks = new ArrayList<>(vm.disks());
        if (machine.firmware() == MachineSpec.Firmware.UEFI && disks.stream().noneMatch(DiskSpec::isUefiVariables)) {
            disks.add(new DiskSpec(disks.get(0).path() + "." + DiskSpec.UEFI_VARIABLES, DiskSpec.UEFI_VARIABLES));
        }
        return next.machine(machine.withMacAddresses(addresses(view, vm, machine)))
                .disks(disks)
                .build();
    }

    /** The time goes into each address, so that VMs of one name in two clusters can share a network. */
    private static List<String> addresses(ClusterView view, VmSpec vm, MachineSpec machine) {
        Set<String> addresses = new LinkedHashSet<>(machine.macAddresses());
        Map<String, VmId> used = usedAddresses(view);
        for (int draw = 0; addresses.size() < vm.networks().size(); draw++) {
            int number = (vm.id() + " " + view.now() + " " + draw).hashCode();
            String address =
                    "52:54" + String.format(Locale.ROOT, "%08x", number).replaceAll("..", ":$0");
            if (!used.containsKey(address)) {
                addresses.add(address);
            }
        }
        return List.copyOf(addresses);
    }

    private static Map<String, VmId> usedAddresses(ClusterView view) {
        Map<String, VmId> used = new HashMap<>();
        for (VmRecord vm : view.vms().values()) {
            vm.spec().machine().ifPresent(machine -> machine.macAddresses().forEach(each -> used.put(each, vm.id())));
        }
        return used;
    }

    private static boolean needsMachine(VmSpec vm) {
        return vm.machine().isPresent() || !vm.networks().isEmpty();
    }

    private static boolean runsQemu(ClusterView view) {
        return view.nodes().values().stream()
                .flatMap(node -> node.report().stream())
                .anyMatch(said -> said.abilities().runsQemu());
    }
}
