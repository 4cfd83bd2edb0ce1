package io.drover.hyperv.failover;

import io.drover.hyperv.files.CopyMonitor;
import io.drover.hyperv.files.FirstStart;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.DefinitionPath;
import io.drover.model.vm.VmSpec;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Orders the steps on the share and on the host that start a VM which is off. The adapter and the simulator both run it,
 * so it starts no thread and keeps no state. Blocks, and reports failures as {@link HypervisorException}.
 */
public final class StartSequence {
    /** The calls to Hyper-V of one start. */
    public interface Host {
        /** Returns the path from which the VM is registered here; empty if it is not. */
        Optional<String> registeredDefinition();

        /** Runs an import, unless another host is handing the VM over. */
        void excludingHandOver(Runnable importing);

        /** Imports the VM where its files are. The function returns the definition that has replaced the one at a path. */
        void importInPlace(UnaryOperator<String> latest);

        /** Imports a failover's copy. The predicate fetches the checkpoints from a folder, and says whether there were any. */
        void importCopy(DefinitionPath copy, Predicate<String> fetchCheckpoints);

        /** Keeps Hyper-V from starting the registered VM by itself. */
        void disableAutomaticActions();

        /** Returns the folders in which the registered VM has its files, by the names of their settings. */
        Map<String, String> dataRoots();

        void powerOn();
    }

    private final FailoverFiles files;

    public StartSequence(FailoverFiles files) {
        this.files = files;
    }

    /** Returns the VM's definition if that is a failover's copy. */
    public static Optional<DefinitionPath> copyOf(VmSpec vm) {
        return DefinitionPath.of(vm.definition()).filter(DefinitionPath::isCopy);
    }

    public void start(VmSpec vm, Host host) {
        Optional<DefinitionPath> copy = copyOf(vm);
        host.registeredDefinition()
                .ifPresentOrElse(
                        definition -> requireCurrent(vm.id(), definition),
                        () -> host.excludingHandOver(() -> register(vm, copy, host)));
        host.disableAutomaticActions();
        copy.ifPresent(own -> requireOwnFiles(vm, own, host.dataRoots()));
        host.powerOn();
        // This allows the old host to remove its registration.
        copy.ifPresent(own -> files.noteStart(own, FirstStart.DONE));
    }

    /** Refuses a registration whose definition has been replaced. Also call it before a saved state is restored or discarded. */
    public void requireCurrent(VmId vm, String definition) {
        files.refuseSuperseded(vm, definition);
    }

    /** A copy is imported only after the definitions before it are out of use. */
    private void register(VmSpec vm, Optional<DefinitionPath> copy, Host host) {
        if (copy.isEmpty()) {
            host.importInPlace(place -> files.latest(vm.id(), place));
        } else {
            files.prepareImport(vm, CopyMonitor.FORBID);
            host.importCopy(copy.get(), folder -> files.fetchCheckpoints(vm, folder));
        }
    }

    /** Refuses a copy that still uses files of the definition before it, and tells the old host not to delete them. */
    private void requireOwnFiles(VmSpec vm, DefinitionPath copy, Map<String, String> roots) {
        roots.forEach((setting, root) -> {
            if (DefinitionPath.areRelated(root + "\\Virtual Machines\\" + copy.identifier() + ".vmcx", copy.file())) {
                files.noteStart(copy, FirstStart.REFUSED);
                throw new HypervisorException(
                        HypervisorException.Kind.FAILED,
                        "VM '" + vm.id() + "' has its " + setting + " in " + root + " (expected: " + copy.folder()
                                + ")",
                        "return it to its previous configuration: drover vm repair "
                                + vm.id().argument());
            }
        });
    }
}
