package io.drover.sim.hyperv.host;

import java.util.Optional;
import java.util.function.UnaryOperator;

/** Differencing disks, which hold only the path of their parent. Guests write their ticks to the end of the chain. */
final class DiskChains {
    private static final String HEAD = "emulated avhdx of ";

    private DiskChains() {}

    static Optional<String> parent(EmulatedHost host, String disk) {
        return disk.endsWith(".avhdx")
                ? host.storage()
                        .read(host.file(disk))
                        .filter(text -> text.startsWith(HEAD))
                        .map(text -> text.substring(HEAD.length()).strip())
                : Optional.empty();
    }

    static String base(EmulatedHost host, String disk) {
        return parent(host, disk).map(parent -> base(host, parent)).orElse(disk);
    }

    /** Puts a differencing disk on top of each of a VM's own disks, in a folder or else beside its parent. */
    static void grow(EmulatedHost host, Vm vm, Optional<String> folder) {
        replace(host, vm, parent -> {
            String base = base(host, parent);
            String name = base.substring(base.lastIndexOf('\\')).replaceFirst("\\.\\w+$", "");
            String child = folder.orElse(parent.substring(0, parent.lastIndexOf('\\'))) + name + "_" + VmForms.newGuid()
                    + ".avhdx";
            host.storage().write(host.file(child), HEAD + parent + "\n");
            return child;
        });
    }

    /** Merges the top of each chain into its parent. */
    static void merge(EmulatedHost host, Vm vm) {
        replace(host, vm, child -> {
            Optional<String> parent = parent(host, child);
            parent.ifPresent(unused -> host.storage().delete(host.file(child)));
            return parent.orElse(child);
        });
    }

    private static void replace(EmulatedHost host, Vm vm, UnaryOperator<String> how) {
        host.unlockDisks(vm);
        vm.disks()
                .forEach(disk -> disk.with(
                        "HostResource",
                        disk.texts("HostResource").stream().map(how).toList()));
        if (vm.state.isInMemory()) {
            host.lockDisks(vm);
        }
        host.save(vm);
    }
}
