package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.files.DiskNames;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deals with the files of an imported VM that do not lie beside its definition. Blocks; thread-safe. */
final class PlannedFiles {
    private static final Logger LOG = LoggerFactory.getLogger(PlannedFiles.class);
    private static final Duration STEP = Duration.ofMinutes(2);

    private final HostCalls calls;

    PlannedFiles(HostCalls calls) {
        this.calls = calls;
    }

    /** Imports the checkpoints in a folder. A failure is left to validation, because the VM may have none. */
    void importCheckpoints(VmSpec vm, String folder) {
        try {
            calls.run(
                    "cannot import the checkpoints in " + folder,
                    CimInvocation.of(HostCalls.management(), "ImportSnapshotDefinitions")
                            .reference("PlannedSystem", HostCalls.planned(vm.hypervisorId()))
                            .text("SnapshotFolder", folder + "\\Snapshots")
                            .build(),
                    STEP);
        } catch (HypervisorException e) {
            LOG.warn("vm {}: {}", vm.id(), e.getMessage());
        }
    }

    /** Returns whether a VM may lack files here: those of a checkpoint, or a DVD image. */
    boolean mayLackFiles(VmSpec vm) {
        return storage(vm).stream()
                .anyMatch(each -> DvdImages.isImage(each) || DiskNames.isOfCheckpoint(MoveSettings.file(each)));
    }

    private List<CimInstance> storage(VmSpec vm) {
        return calls.settings("Msvm_StorageAllocationSettingData", vm.hypervisorId());
    }

    /** Has a planned VM start from its disks. */
    void discardMemory(VmSpec vm) {
        calls.run(
                "cannot discard the saved memory of VM '" + vm.id() + "'",
                CimInvocation.of(HostCalls.planned(vm.hypervisorId()), "RequestStateChange")
                        .number("RequestedState", VmPower.TURN_OFF)
                        .build(),
                STEP);
        LOG.warn("vm {}: this host cannot restore its saved memory, so it starts from its disks", vm.id());
    }
}
