package io.drover.hyperv.testfailover;

import io.drover.hyperv.calls.ErrorCodes;
import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.HypervProblem;
import io.drover.hyperv.guests.VmSizes;
import io.drover.hyperv.management.Guardians;
import io.drover.hyperv.management.HostOffers;
import io.drover.hyperv.wsman.CimInvocation;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.hyperv.wsman.CimReference;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.model.vm.VmSpec;
import java.util.List;
import java.util.Optional;

/** Defines a small VM of generation 2 with one disk and no network. Blocks. */
final class ScratchBuilder {
    private static final String SETTINGS = "Msvm_VirtualSystemSettingData";
    private static final String RESOURCE = "Msvm_ResourceAllocationSettingData";
    private static final String SECURITY = "Msvm_SecuritySettingData";
    private static final long DISK_BYTES = 16L << 20;
    private static final int DYNAMIC = 3;
    private static final int VHDX = 3;
    private static final int CONTROLLER = 6;
    private static final int DRIVE = 17;
    private static final int DISK = 31;
    private static final int NO_AUTOMATIC_START = 2;

    private final HostCalls calls;

    ScratchBuilder(HostCalls calls) {
        this.calls = calls;
    }

    /** Returns the folder in which Hyper-V stores new VMs, without a final backslash. */
    String defaultFolder() {
        return localDefaultFolder()
                .orElseThrow(
                        () -> TestFailoverFailure.hindered("Hyper-V's default folder for VMs is not on a local drive;"
                                + " choose one with Set-VMHost -VirtualMachinePath"));
    }

    /** Returns the same; empty if that folder is not on a local drive. */
    Optional<String> localDefaultFolder() {
        CimQuery settings = CimQuery.all(HostCalls.type("Msvm_VirtualSystemManagementServiceSettingData"));
        return calls.list("Hyper-V's settings", settings).stream()
                .flatMap(found -> found.text("DefaultExternalDataRoot").stream())
                .filter(folder -> folder.matches("[A-Za-z]:\\\\.*"))
                .findFirst()
                .map(folder -> folder.replaceFirst("\\\\+$", ""));
    }

    /** Defines a VM without a disk. The host may give it another GUID than the one that is asked for. */
    void define(VmSpec vm, String root) {
        InstanceText settings = InstanceText.of(SETTINGS)
                .uint16("AutomaticStartupAction", NO_AUTOMATIC_START)
                .string("ConfigurationDataRoot", root)
                .string("ElementName", vm.id().value())
                .string("SnapshotDataRoot", root)
                .string("SwapFileDataRoot", root)
                .string("VirtualSystemIdentifier", vm.hypervisorId())
                .string("VirtualSystemSubType", "Microsoft:Hyper-V:SubType:2")
                .build();
        run(
                "define it",
                CimInvocation.of(HostCalls.management(), "DefineSystem").instance("SystemSettings", settings));
    }

    /** Gives a VM its memory and its disk. */
    void equip(VmSpec vm) {
        String guid = vm.hypervisorId();
        String path = vm.disks().get(0).path();
        new VmSizes(calls).apply(vm, guid);
        disableAutomaticCheckpoints(guid);
        InstanceText disk = InstanceText.of("Msvm_VirtualHardDiskSettingData")
                .uint16("Format", VHDX)
                .uint64("MaxInternalSize", DISK_BYTES)
                .string("Path", path)
                .uint16("Type", DYNAMIC)
                .build();
        run(
                "create its disk",
                CimInvocation.of(HostCalls.images(), "CreateVirtualHardDisk").instance("VirtualDiskSettingData", disk));
        add(guid, resource(RESOURCE, CONTROLLER, "Synthetic SCSI Controller"));
        add(
                guid,
                resource(RESOURCE, DRIVE, "Synthetic Disk Drive")
                        .string("AddressOnParent", "0")
                        .string("Parent", pathOf(guid, CONTROLLER)));
        add(
                guid,
                resource("Msvm_StorageAllocationSettingData", DISK, "Virtual Hard Disk")
                        .strings("HostResource", List.of(path))
                        .string("Parent", pathOf(guid, DRIVE)));
    }

    /** Client editions of Windows may take one at each start. Server 2016 lacks the property. */
    private void disableAutomaticCheckpoints(String guid) {
        String property = "AutomaticSnapshotsEnabled";
        if (calls.get("the settings of a VM", HostCalls.settingsOf(guid))
                .flatMap(settings -> settings.bool(property))
                .orElse(false)) {
            modify(
                    "disable its automatic checkpoints",
                    guid,
                    InstanceText.of(SETTINGS).bool(property, false));
        }
    }

    void rename(String guid, String name) {
        modify("rename it", guid, InstanceText.of(SETTINGS).string("ElementName", name));
    }

    private void modify(String what, String guid, InstanceText.Builder settings) {
        run(
                what,
                CimInvocation.of(HostCalls.management(), "ModifySystemSettings")
                        .instance(
                                "SystemSettings",
                                settings.string("InstanceID", "Microsoft:" + guid)
                                        .build()));
    }

    private static InstanceText.Builder resource(String className, int type, String subType) {
        return InstanceText.of(className)
                .string("ResourceSubType", "Microsoft:Hyper-V:" + subType)
                .uint16("ResourceType", type);
    }

    private void add(String guid, InstanceText.Builder resource) {
        run(
                "attach its disk",
                CimInvocation.of(HostCalls.management(), "AddResourceSettings")
                        .reference("AffectedConfiguration", HostCalls.settingsOf(guid))
                        .instances("ResourceSettings", List.of(resource.build())));
    }

    /** A method that starts a job does not name what it adds. */
    private String pathOf(String guid, int type) {
        return calls.settings(RESOURCE, guid).stream()
                .filter(each -> each.uint16("ResourceType").orElse(0) == type)
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception("cannot attach a disk", HypervProblem.NOT_KEPT, ""))
                .reference(List.of("InstanceID"))
                .path(HostOffers.computer(calls));
    }

    void addTpm(String guid, String guardian) {
        String id = calls.settings(SECURITY, guid).stream()
                .findFirst()
                .orElseThrow(() -> ErrorCodes.exception("cannot add a TPM", HypervProblem.NOT_FOUND, ""))
                .requiredText("InstanceID");
        CimReference service = HostCalls.type("Msvm_SecurityService").singleton();
        InstanceText.Builder settings = InstanceText.of(SECURITY).string("InstanceID", id);
        run(
                "give it a key protector",
                CimInvocation.of(service, "SetKeyProtector")
                        .instance("SecuritySettingData", settings.build())
                        .bytes("KeyProtector", new Guardians(calls).newProtector(guardian)));
        run(
                "give it a TPM",
                CimInvocation.of(service, "ModifySecuritySettings")
                        .instance(
                                "SecuritySettingData",
                                settings.bool("TpmEnabled", true).build()));
    }

    /** Returns the guardians of a VM's TPM; empty if it has none. */
    List<String> guardians(String guid) {
        return calls.settings(SECURITY, guid).stream()
                .filter(settings -> settings.bool("TpmEnabled").orElse(false))
                .flatMap(settings -> new Guardians(calls).of(settings.requiredText("InstanceID")).stream())
                .toList();
    }

    private void run(String what, CimInvocation.Builder call) {
        calls.run("cannot " + what, call.build(), Patience.USUAL);
    }
}
