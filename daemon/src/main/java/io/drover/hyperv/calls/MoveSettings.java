package io.drover.hyperv.calls;

import io.drover.config.MigrationSettings.Performance;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.InstanceText;
import io.drover.hypervisor.HypervisorException;
import io.drover.model.VmId;
import io.drover.model.vm.StoragePlan;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Builds the instances that methods take as text. Updates contain only the key and the changes. */
public final class MoveSettings {
    /** The VM only: its files are on storage that both hosts see. */
    public static final int SHARED_STORAGE = 32768;

    /** The files only. */
    public static final int STORAGE_ONLY = 32769;

    /** Moves nothing yet: the target gets a planned VM, which can be changed before use. */
    public static final int STAGED = 32770;

    /** The VM and its files. */
    public static final int SHARED_NOTHING = 32771;

    private static final int TCP = 5;
    private static final int SMB = 32768;

    private static final int RESOURCE_DISK = 31;

    private MoveSettings() {}

    /**
     * Builds the migration settings. Like Microsoft's samples, they always name the transport.
     *
     * @param performance the source host's own setting
     * @param planned the identifier of the target's planned VM to use; empty to create one
     */
    public static InstanceText move(int type, Performance performance, List<String> addresses, String planned) {
        InstanceText.Builder text = InstanceText.of("Msvm_VirtualSystemMigrationSettingData")
                .uint16("MigrationType", type)
                .uint16("TransportType", performance == Performance.SMB && type != STORAGE_ONLY ? SMB : TCP)
                .bool("EnableCompression", performance == Performance.COMPRESSION && type != STORAGE_ONLY);
        if (!addresses.isEmpty()) {
            text.strings("DestinationIPAddressList", addresses);
        }
        if (!planned.isEmpty()) {
            text.string("DestinationPlannedVirtualSystemId", planned);
        }
        return text.build();
    }

    /** Makes a planned VM use its files in place; otherwise the host copies them to its own folder. */
    public static InstanceText inPlace(String guid, String folder, String checkpoints) {
        return InstanceText.of("Msvm_VirtualSystemSettingData")
                .string("ConfigurationDataRoot", folder)
                .string("InstanceID", "Microsoft:" + guid)
                .string("SnapshotDataRoot", checkpoints)
                .string("SwapFileDataRoot", folder)
                .build();
    }

    /**
     * Makes a planned VM keep all its files in the folder of its definition. Hyper-V refuses to be told where the guest's
     * state goes, and puts it there too.
     */
    public static InstanceText allIn(String guid, String folder) {
        InstanceText.Builder settings =
                InstanceText.of("Msvm_VirtualSystemSettingData").string("InstanceID", "Microsoft:" + guid);
        Stream.of("Configuration", "Log", "Snapshot", "Suspend", "SwapFile")
                .forEach(kind -> settings.string(kind + "DataRoot", folder));
        return settings.build();
    }

    /** Returns a VM's complete settings with the plan's folders, or empty if the folders do not change. */
    public static Optional<InstanceText> folders(CimInstance settings, StoragePlan plan) {
        if (plan.folder().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(SettingTypes.whole(settings)
                // Its references name the source host, and an absent property stays unchanged.
                .without("BootSourceOrder")
                .string("ConfigurationDataRoot", plan.folder())
                .string("SnapshotDataRoot", plan.folder())
                .string("SwapFileDataRoot", plan.folder())
                .build());
    }

    /** Returns the storage allocations that are file-backed virtual hard disks. */
    public static List<CimInstance> disks(List<CimInstance> allocations) {
        return allocations.stream()
                .filter(each -> each.uint16("ResourceType").orElse(0) == RESOURCE_DISK)
                .filter(each -> each.text("ResourceSubType").orElse("").endsWith("Virtual Hard Disk"))
                .filter(each -> !file(each).isEmpty())
                .toList();
    }

    /** The file of a virtual hard disk; empty if it has none. */
    public static String file(CimInstance disk) {
        return disk.texts("HostResource").stream().findFirst().orElse("");
    }

    /**
     * Returns the complete settings of a VM's virtual hard disks with the plan's paths.
     *
     * @throws HypervisorException if the plan names an unknown disk or gives two disks the same path
     */
    public static List<InstanceText> placed(VmId vm, List<CimInstance> disks, StoragePlan plan) {
        check(vm, disks.stream().map(MoveSettings::file).toList(), plan);
        return disks.stream()
                .map(each -> SettingTypes.whole(each)
                        .strings("HostResource", List.of(plan.place(file(each))))
                        .string("PoolID", "")
                        .build())
                .toList();
    }

    private static void check(VmId vm, List<String> files, StoragePlan plan) {
        Set<String> places = new HashSet<>();
        Set<String> unknown = new TreeSet<>(plan.disks().keySet());
        for (String file : files) {
            String lower = file.toLowerCase(Locale.ROOT);
            unknown.remove(lower);
            unknown.remove(lower.substring(lower.lastIndexOf('\\') + 1));
            if (!places.add(plan.place(file).toLowerCase(Locale.ROOT))) {
                throw VmFailures.refused(
                        "move the files of",
                        vm,
                        "two of its disks would be " + plan.place(file),
                        "name a place for one of them: --disk " + file + "=PATH");
            }
        }
        if (!unknown.isEmpty()) {
            throw VmFailures.refused(
                    "move the files of",
                    vm,
                    "it has no disk " + String.join(", ", unknown),
                    "its disks are " + String.join(", ", files));
        }
    }

    /** Builds the settings that connect a NIC to another switch. */
    public static InstanceText connection(String instanceId, String switchPath) {
        return InstanceText.of("Msvm_EthernetPortAllocationSettingData")
                .strings("HostResource", List.of(switchPath))
                .string("InstanceID", instanceId)
                .build();
    }
}
