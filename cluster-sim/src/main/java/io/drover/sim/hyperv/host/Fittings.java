package io.drover.sim.hyperv.host;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Gives VMs their {@link Fitting}s, and finds what these and their versions keep them from doing. */
final class Fittings {
    static final String SECURITY = "Msvm_SecuritySettingData";
    static final String PCI = "Msvm_PciExpressSettingData";
    static final String GPU = "Msvm_GpuPartitionSettingData";
    static final String FIBRE_CHANNEL = "Msvm_SyntheticFcPortSettingData";

    private static final String PHYSICAL_DISK = "Microsoft:Hyper-V:Physical Disk Drive";
    private static final String LUN = ",DeviceID=\"Microsoft:Lun\"";
    private static final long MEMORY_MIB_MAX = 1 << 20;
    private static final long NOT_SUPPORTED = 0x80070032L;
    private static final long NO_DEVICE = 0x8007048FL;

    private Fittings() {}

    static void add(EmulatedHost host, Vm vm, Fitting fitting) {
        switch (fitting) {
            case DYNAMIC_MEMORY ->
                vm.resources("Msvm_MemorySettingData")
                        .forEach(memory ->
                                memory.with("DynamicMemoryEnabled", true).with("Limit", MEMORY_MIB_MAX));
            case STOP_ACTION_SHUT_DOWN -> vm.settings.with(StateFiles.STOP_ACTION, StateFiles.STOP_ACTION_SHUT_DOWN);
            case TPM -> {
                vm.resources.add(host.forms.security(vm, true));
                vm.guardians.add(host.hostName());
            }
            case PASS_THROUGH_DISK ->
                device(host, vm, "Msvm_ResourceAllocationSettingData", 17, PHYSICAL_DISK)
                        .with("HostResource", List.of(ownPart(host, "Msvm_DiskDrive")));
            case PASS_THROUGH_LUN ->
                device(host, vm, "Msvm_ResourceAllocationSettingData", 17, PHYSICAL_DISK)
                        .with("HostResource", List.of(lun(host)));
            case PROCESSOR_COMPATIBILITY ->
                vm.resources("Msvm_ProcessorSettingData").forEach(each -> each.with("LimitProcessorFeatures", true));
            case DDA ->
                device(host, vm, PCI, 32769, "Microsoft:Hyper-V:Virtual Pci Express Device")
                        .with("HostResource", List.of(ownPart(host, "Msvm_PciExpress")));
            case GPU_PARTITION -> device(host, vm, GPU, 32770, "Microsoft:Hyper-V:GPU Partition");
            case FIBRE_CHANNEL ->
                device(host, vm, FIBRE_CHANNEL, 7, "Microsoft:Hyper-V:Synthetic FibreChannel Port")
                        .with("VirtualPortWWPN", "C003FF00" + vm.id().substring(0, 8));
            case SHARED_DISK -> {
                String folder = vm.settings.text("ConfigurationDataRoot");
                String path = folder.substring(0, folder.lastIndexOf('\\')) + "\\shared.vhds";
                host.storage().write(host.file(path), "emulated vhds\n");
                device(host, vm, "Msvm_StorageAllocationSettingData", Vm.RESOURCE_DISK, Vm.DISK)
                        .with("HostResource", List.of(path))
                        .with("PersistentReservationsSupported", true);
            }
        }
    }

    @CanIgnoreReturnValue
    private static CimObject device(EmulatedHost host, Vm vm, String className, int type, String subType) {
        CimObject device = host.forms.resource(className, vm.id(), VmForms.newGuid(), type, subType);
        vm.resources.add(device);
        return device;
    }

    private static String ownPart(EmulatedHost host, String className) {
        return "\\\\" + host.hostName() + "\\root\\virtualization\\v2:" + className + ".SystemName=\"" + host.hostName()
                + "\"";
    }

    /** Returns the path under which a host knows the LUN. */
    static String lun(EmulatedHost host) {
        return ownPart(host, "Msvm_DiskDrive") + LUN;
    }

    static boolean isLun(CimObject resource) {
        return resource.texts("HostResource").stream().anyMatch(path -> path.endsWith(LUN));
    }

    /** Mounts an image in a new DVD drive of a VM, and makes the file if it is missing. */
    static void mountImage(EmulatedHost host, Vm vm, String path) {
        if (!host.storage().exists(host.file(path))) {
            host.storage().write(host.file(path), "emulated iso\n");
        }
        attach(host, vm, 16, "Microsoft:Hyper-V:Synthetic DVD Drive", Vm.ISO, path);
    }

    /** Gives a VM a further, empty disk. */
    static void addDisk(EmulatedHost host, Vm vm, String path) {
        host.chains.create(path, Optional.empty());
        attach(host, vm, 17, "Microsoft:Hyper-V:Synthetic Disk Drive", Vm.DISK, path);
    }

    private static void attach(EmulatedHost host, Vm vm, int driveType, String driveKind, String kind, String path) {
        CimObject drive = device(host, vm, "Msvm_ResourceAllocationSettingData", driveType, driveKind);
        device(host, vm, "Msvm_StorageAllocationSettingData", Vm.RESOURCE_DISK, kind)
                .with("HostResource", List.of(path))
                .with("Parent", host.forms.path(drive))
                .with("PersistentReservationsSupported", false);
    }

    /** Returns the VM's pass-through disks and assigned devices that no other host has. */
    private static List<CimObject> partsOfHost(Vm vm) {
        return vm.resources.stream()
                .filter(each -> each.type().name().equals(PCI)
                        || (each.text("ResourceSubType").equals(PHYSICAL_DISK) && !isLun(each)))
                .toList();
    }

    /** Returns why a host cannot register a VM. */
    static Optional<MsvmError> versionProblem(EmulatedHost host, Vm vm) {
        String version = vm.settings.text("Version");
        return host.equipment().release().runs(version)
                ? Optional.empty()
                : Optional.of(MsvmError.of(
                        "",
                        0,
                        "'" + host.hostName() + "' does not support the configuration version " + version + "."));
    }

    /** Returns why a host cannot open a VM's TPM. */
    static Optional<MsvmError> keyProblem(EmulatedHost host, Vm vm) {
        if (vm.guardians.isEmpty()
                || !Collections.disjoint(vm.guardians, host.equipment().keys())) {
            return Optional.empty();
        }
        long code = host.misbehaviours().has(Misbehaviour.KEY_ERROR_IS_GENERAL) ? 0x80131500L : 0xC000A002L;
        return Optional.of(MsvmError.of("", code, "The key protector of '" + vm.name() + "' could not be unwrapped"));
    }

    /** Returns why a host cannot give a VM its processors and devices. */
    static Optional<MsvmError> deviceProblem(EmulatedHost host, Vm vm) {
        if (vm.processors() > host.shape().logicalProcessors()) {
            return Optional.of(MsvmError.of(
                    "",
                    0,
                    "'" + vm.name() + "' has more virtual processors than '" + host.hostName()
                            + "' has logical processors."));
        }
        String own = "\\\\" + host.hostName() + "\\";
        boolean isMissing = (!vm.resources(GPU).isEmpty() && !host.equipment().hasGpu())
                || (!vm.resources(FIBRE_CHANNEL).isEmpty() && !host.equipment().hasFibreChannel())
                || partsOfHost(vm).stream()
                        .flatMap(each -> each.texts("HostResource").stream())
                        .anyMatch(path -> path.startsWith("\\\\") && !path.startsWith(own));
        return isMissing
                ? Optional.of(MsvmError.of(
                        "12006", NO_DEVICE, "A device of '" + vm.name() + "' is not on '" + host.hostName() + "'"))
                : Optional.empty();
    }

    /**
     * Returns why a VM's devices or version keep it from migrating. Only a Windows cluster hands a LUN or a shared
     * virtual disk over to another host.
     */
    static Optional<MsvmError> migrationProblem(EmulatedHost source, EmulatedHost target, Vm vm) {
        boolean isGpuBound = !vm.resources(GPU).isEmpty()
                && Stream.of(source, target)
                        .anyMatch(host -> host.equipment().release() != Equipment.Release.SERVER_2025);
        boolean hasSharedDisk = vm.resources.stream().anyMatch(Vm::isShared);
        boolean needsCluster =
                vm.resources.stream().anyMatch(Fittings::isLun) || (vm.state.isInMemory() && hasSharedDisk);
        if (!partsOfHost(vm).isEmpty()
                || (vm.state.isInMemory() && isGpuBound)
                || (needsCluster && source.site().cluster().role(source, vm).isEmpty())) {
            return Optional.of(
                    MsvmError.of("", NOT_SUPPORTED, "A device of '" + vm.name() + "' does not support migration"));
        }
        return versionProblem(target, vm).or(() -> deviceProblem(target, vm));
    }
}
