package io.drover.hyperv.guests;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.calls.MoveSettings;
import io.drover.hyperv.wsman.CimInstance;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.report.AutomaticSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The settings of all VMs of a host at one moment. Each class takes one query, however many VMs there are. */
public final class AllSettings {
    private static final String REALIZED = "Microsoft:Hyper-V:System:Realized";
    private static final int MEBI = 20;

    /** A thousand VMs may have a hundred checkpoints or disks each. */
    private static final int ROWS_MAX = 200_000;

    private final Map<String, List<CimInstance>> systems;
    private final Map<String, List<CimInstance>> memories;
    private final Map<String, List<CimInstance>> processors;
    private final Map<String, List<CimInstance>> storage;
    private final Map<String, List<CimInstance>> passThroughDisks;
    private final Set<String> withAssignedDevice;
    private final Set<String> withGpuPartition;
    private final Set<String> withFibreChannel;
    private final Map<String, List<CimInstance>> tpms;

    public AllSettings(HostCalls calls) {
        systems = byVm(
                calls,
                "Msvm_VirtualSystemSettingData",
                "ConfigurationDataRoot,ConfigurationFile,Version," + BootSettings.PROPERTIES,
                "VirtualSystemType = '" + REALIZED + "'");
        memories = byVm(calls, "Msvm_MemorySettingData", "VirtualQuantity,DynamicMemoryEnabled", "");
        processors = byVm(calls, "Msvm_ProcessorSettingData", "VirtualQuantity", "");
        storage = byVm(
                calls,
                "Msvm_StorageAllocationSettingData",
                "ResourceType,ResourceSubType,HostResource,PersistentReservationsSupported",
                "");
        passThroughDisks = byVm(
                calls,
                "Msvm_ResourceAllocationSettingData",
                "ResourceSubType",
                "ResourceSubType = 'Microsoft:Hyper-V:Physical Disk Drive'");
        withAssignedDevice = devices(calls, "Msvm_PciExpressSettingData", "").keySet();
        withGpuPartition = devices(calls, "Msvm_GpuPartitionSettingData", "").keySet();
        withFibreChannel = devices(calls, "Msvm_SyntheticFcPortSettingData", "").keySet();
        tpms = devices(calls, "Msvm_SecuritySettingData", "TpmEnabled = TRUE");
    }

    /** A host that lacks the class of a device has no VM with that device. */
    private static Map<String, List<CimInstance>> devices(HostCalls calls, String type, String condition) {
        return grouped(calls.listIfKnown("the devices of VMs", query(type, "InstanceID", condition)));
    }

    /**
     * Reads some properties of a class of settings, by the GUID of their VM or checkpoint.
     *
     * @param condition in WQL; empty for all objects
     * @throws io.drover.hypervisor.HypervisorException also if the host lacks the class
     */
    public static Map<String, List<CimInstance>> byVm(
            HostCalls calls, String type, String properties, String condition) {
        return grouped(calls.list("the settings of VMs", query(type, "InstanceID," + properties, condition)));
    }

    private static CimQuery query(String type, String properties, String condition) {
        String wql = "SELECT " + properties + " FROM " + type + (condition.isEmpty() ? "" : " WHERE " + condition);
        return new CimQuery(CimNamespace.VIRTUALIZATION, wql, ROWS_MAX, 200);
    }

    private static Map<String, List<CimInstance>> grouped(List<CimInstance> rows) {
        return rows.stream()
                .collect(Collectors.groupingBy(
                        row -> Inventory.guidOf(row.text("InstanceID").orElse(""))));
    }

    /** Returns the path of a VM's definition; empty if it is unknown, as when its storage is away. */
    public String definition(String guid) {
        return first(systems, guid).flatMap(Definitions::file).orElse("");
    }

    /** Returns whether the host has read a VM's configuration file. */
    public boolean isReadable(String guid) {
        return !definition(guid).isEmpty() && startupMemory(guid) > 0;
    }

    /** Returns the automatic settings by the GUID of each VM whose configuration the host has read. */
    public Map<String, AutomaticSettings> automatic() {
        return systems.keySet().stream()
                .filter(this::isReadable)
                .collect(Collectors.toMap(
                        guid -> guid,
                        guid -> BootSettings.of(first(systems, guid).orElseThrow())));
    }

    public boolean isStartDelayed(String guid) {
        return first(systems, guid)
                .map(BootSettings::of)
                .filter(AutomaticSettings::isDelayed)
                .isPresent();
    }

    public String version(String guid) {
        return first(systems, guid).flatMap(row -> row.text("Version")).orElse("");
    }

    /** Returns the bytes that a VM starts with; 0 if unknown. */
    public long startupMemory(String guid) {
        return quantity(memories, guid) << MEBI;
    }

    public boolean hasDynamicMemory(String guid) {
        return first(memories, guid)
                .flatMap(row -> row.bool("DynamicMemoryEnabled"))
                .orElse(false);
    }

    public int processors(String guid) {
        return (int) Math.max(1, quantity(processors, guid));
    }

    public List<String> disks(String guid) {
        return MoveSettings.disks(storage.getOrDefault(guid, List.of())).stream()
                .map(MoveSettings::file)
                .toList();
    }

    /** Returns the paths of a VM's disks, by the InstanceID of their settings. */
    public Map<String, String> disksById(String guid) {
        Map<String, String> disks = new TreeMap<>();
        MoveSettings.disks(storage.getOrDefault(guid, List.of()))
                .forEach(row -> disks.put(row.requiredText("InstanceID"), MoveSettings.file(row)));
        return disks;
    }

    public boolean hasSharedDisk(String guid) {
        return storage.getOrDefault(guid, List.of()).stream()
                .anyMatch(row -> row.bool("PersistentReservationsSupported").orElse(false));
    }

    public boolean hasPassThroughDisk(String guid) {
        return passThroughDisks(guid) > 0;
    }

    public int passThroughDisks(String guid) {
        return passThroughDisks.getOrDefault(guid, List.of()).size();
    }

    /** Returns the paths of a VM's mounted DVD images. */
    public List<String> images(String guid) {
        return storage.getOrDefault(guid, List.of()).stream()
                .filter(DvdImages::isImage)
                .map(MoveSettings::file)
                .toList();
    }

    public boolean hasAssignedDevice(String guid) {
        return withAssignedDevice.contains(guid);
    }

    public boolean hasGpuPartition(String guid) {
        return withGpuPartition.contains(guid);
    }

    public boolean hasFibreChannel(String guid) {
        return withFibreChannel.contains(guid);
    }

    /** Returns the ID of a VM's security settings, if it has a TPM. */
    public Optional<String> tpm(String guid) {
        return first(tpms, guid).flatMap(row -> row.text("InstanceID"));
    }

    private static long quantity(Map<String, List<CimInstance>> rows, String guid) {
        return first(rows, guid)
                .map(row -> row.count("VirtualQuantity").orElse(0))
                .orElse(0L);
    }

    private static Optional<CimInstance> first(Map<String, List<CimInstance>> rows, String guid) {
        return rows.getOrDefault(guid, List.of()).stream().findFirst();
    }
}
