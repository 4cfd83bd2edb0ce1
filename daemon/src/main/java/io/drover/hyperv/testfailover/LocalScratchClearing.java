package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.files.ShareFiles;
import io.drover.hyperv.guests.Inventory;
import io.drover.hyperv.guests.SystemFacts;
import io.drover.hyperv.replica.HypervPlannedFailovers;
import io.drover.hyperv.replica.ReplicaConnection;
import io.drover.hyperv.replica.ReplicationCall;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HostPlannedFailovers;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ScratchNames;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what a test failover of a planned failover has made on this host: the VM or its replica, and their folders. The agent
 * may have no right to those, so WMI deletes them. Blocks; may be repeated.
 */
record LocalScratchClearing(ScratchClearing clearing) {
    private static final Logger LOG = LoggerFactory.getLogger(LocalScratchClearing.class);

    /** Returns false if this host has not had the VM yet, so that its replica may still arrive. */
    boolean run() {
        ScratchNote note = clearing.note();
        for (SystemFacts vm : new Inventory(clearing.calls()).systems()) {
            if (ScratchNames.isVmOf(note.tag(), vm.name())) {
                note.add(vm.guid(), vm.vm());
                replicaFolder(vm.guid()).ifPresent(note::addFolder);
                if (vm.replicationRole() != ReplicationRole.NONE) {
                    endReplication(vm);
                }
                clearing.remove(vm.vm(), vm.guid());
            }
        }
        note.addedFolders().forEach(this::delete);
        delete(note.folder());
        return !note.guids().isEmpty();
    }

    /** Hyper-V keeps a replica's disks in a folder named after the VM's GUID, and leaves them when the VM is removed. */
    private Optional<String> replicaFolder(String guid) {
        return MoveSettings.disks(clearing.calls().settings("Msvm_StorageAllocationSettingData", guid)).stream()
                .map(disk -> ShareFiles.folderOf(MoveSettings.file(disk)))
                .filter(folder -> ShareFiles.nameOf(folder).equalsIgnoreCase(guid))
                .findFirst();
    }

    /** Hyper-V may remove the VM even if this fails, so the removal decides. */
    private void endReplication(SystemFacts vm) {
        HostCalls calls = clearing.calls();
        String what = "cannot remove the replication of a test VM";
        clearing.removals().aboutToRemove(vm.vm().value(), "is no longer replicated");
        try {
            if (vm.replicationRole() == ReplicationRole.PRIMARY) {
                HostPlannedFailovers failovers = new HypervPlannedFailovers(calls, new Inventory(calls));
                clearing.patience()
                        .repeating(
                                failure -> failure.kind() == HypervisorException.Kind.FAILED,
                                () -> failovers.cancelPreparation(vm.guid()));
            }
            String id = ReplicaConnection.firstOf(calls, "Msvm_ReplicationRelationship", vm.guid())
                    .requiredText("InstanceID");
            InstanceText relationship = InstanceText.of("Msvm_ReplicationRelationship")
                    .string("InstanceID", id)
                    .build();
            ReplicationCall.refusal(
                            calls,
                            what,
                            ReplicationCall.of("RemoveReplicationRelationshipEx", vm.guid())
                                    .instance("ReplicationRelationship", relationship))
                    .ifPresent(why -> LOG.warn("{}: {}", what, why));
        } catch (HypervisorException e) {
            LOG.warn("{}: {}", what, e.getMessage());
        }
    }

    private void delete(String folder) {
        HostCalls calls = clearing.calls();
        CimReference directory = CimReference.of(CimNamespace.CIMV2.cimClass("Win32_Directory"), "Name", folder);
        BooleanSupplier isGone = () -> calls.get("a folder", directory).isEmpty();
        if (!isGone.getAsBoolean()) {
            clearing.removals().aboutToRemove(ShareFiles.nameOf(folder), "the folder " + folder + " is deleted");
            CimInvocation call = CimInvocation.of(directory, "Delete").build();
            clearing.patience()
                    .require(
                            "the host does not delete " + folder,
                            () -> isGone.getAsBoolean()
                                    || calls.call("cannot delete " + folder, call)
                                                    .returnValue()
                                            == HostCalls.DONE);
        }
    }
}
