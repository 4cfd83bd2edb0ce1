package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.repository.CimXml;
import java.util.Map;
import java.util.Optional;

/** Creates checkpoints and finds their files for an import. A checkpoint holds settings and disks, and no memory. */
final class Checkpoints {
    private final EmulatedHost host;

    Checkpoints(EmulatedHost host) {
        this.host = host;
    }

    void addTo(HostMethods methods) {
        methods.add("Msvm_VirtualSystemSnapshotService", "CreateSnapshot", this::create);
        methods.add("Msvm_VirtualSystemManagementService", "ImportSnapshotDefinitions", this::importAll);
    }

    private Map<String, Object> create(CimObject target, Map<String, Object> inputs) {
        Vm vm = HostMethods.vmOf(host, inputs.get("AffectedSystem"))
                .orElseThrow(() -> new IllegalArgumentException("no such VM"));
        return MethodResult.done("ResultingSnapshot", take(vm, "Realized").ref());
    }

    /** Takes a checkpoint. Its kind is Realized for a person's, and Recovery for a backup's. */
    @CanIgnoreReturnValue
    CimObject take(Vm vm, String kind) {
        String id = VmForms.newGuid();
        CimObject checkpoint = vm.settings
                .copy()
                .with("ConfigurationFile", "Snapshots\\" + id + ".vmcx")
                .with("ConfigurationID", id)
                .with("ElementName", vm.name() + " - (" + host.now() + ")")
                .with("InstanceID", "Microsoft:" + id)
                .with("VirtualSystemType", "Microsoft:Hyper-V:Snapshot:" + kind);
        String file = vm.settings.text("SnapshotDataRoot") + "\\" + checkpoint.text("ConfigurationFile");
        host.storage().write(host.file(file), CimXml.format(checkpoint));
        vm.checkpoints.add(checkpoint);
        DiskChains.grow(host, vm, Optional.empty());
        return checkpoint;
    }

    /** Deletes the newest checkpoint of a VM, and merges its disks. */
    void dropNewest(Vm vm) {
        if (!vm.checkpoints.isEmpty()) {
            CimObject checkpoint = vm.checkpoints.remove(vm.checkpoints.size() - 1);
            host.storage()
                    .delete(host.file(
                            vm.settings.text("SnapshotDataRoot") + "\\" + checkpoint.text("ConfigurationFile")));
            DiskChains.merge(host, vm);
        }
    }

    private Map<String, Object> importAll(CimObject target, Map<String, Object> inputs) {
        Vm planned = HostMethods.vmOf(host, inputs.get("PlannedSystem"))
                .orElseThrow(() -> new IllegalArgumentException("no such VM"));
        find(planned, HostMethods.text(inputs, "SnapshotFolder"));
        return MethodResult.of(ReturnCode.DONE);
    }

    /** Marks the missing checkpoints of a planned VM as found if the folder holds them. */
    void find(Vm planned, String folder) {
        planned.missingCheckpoints.removeIf(id -> !folder.isEmpty()
                && host.storage().read(host.file(folder + "\\" + id + ".vmcx")).isPresent());
    }
}
