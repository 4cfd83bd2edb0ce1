package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A host's definitions of the resources a VM can have: the defaults for each kind, plus the limits for memory and
 * processors. They use the same classes as the resources of VMs, and clients tell them apart by ID. A resource to be
 * added to a VM starts as a copy of the default.
 */
final class ResourceDefinitions {
    /** A kind of resource. */
    private record Kind(int type, String subType, String pool) {}

    static final String PHYSICAL_DISK_POOL = "353B3BE8-310C-4CF4-839E-4E1B14616136";

    private static final String UNIT = "Microsoft:Hyper-V:";
    private static final long PROCESSORS_MAX = 240;
    private static final long MEMORY_MAX_MIB = 12L << 20;
    private static final long MEMORY_DEFAULT_MIB = 1024;
    private static final long MEMORY_STEP_MIB = 32;

    private static final Map<String, List<Kind>> KINDS = Map.of(
            "Msvm_ResourceAllocationSettingData",
            List.of(
                    new Kind(17, "Physical Disk Drive", PHYSICAL_DISK_POOL),
                    kind(17, "Synthetic Disk Drive"),
                    kind(16, "Synthetic DVD Drive"),
                    kind(14, "Synthetic Diskette Drive"),
                    kind(6, "Synthetic SCSI Controller"),
                    kind(5, "Emulated IDE Controller")),
            "Msvm_StorageAllocationSettingData",
            List.of(kind(31, "Virtual Hard Disk"), kind(31, "Virtual CD/DVD Disk"), kind(31, "Virtual Floppy Disk")),
            "Msvm_SyntheticEthernetPortSettingData",
            List.of(kind(10, "Synthetic Ethernet Port")),
            "Msvm_EmulatedEthernetPortSettingData",
            List.of(kind(10, "Emulated Ethernet Port")),
            "Msvm_EthernetPortAllocationSettingData",
            List.of(kind(33, "Ethernet Connection")),
            "Msvm_SerialPortSettingData",
            List.of(kind(21, "Serial Port")));

    private ResourceDefinitions() {}

    private static Kind kind(int type, String subType) {
        return new Kind(type, subType, Switches.id("definition", subType));
    }

    static List<CimObject> of(SchemaClass type) {
        return switch (type.name()) {
            case "Msvm_ProcessorSettingData" -> processors(type);
            case "Msvm_MemorySettingData" -> memories(type);
            default ->
                KINDS.getOrDefault(type.name(), List.of()).stream()
                        .map(each -> definition(type, each, "Default"))
                        .toList();
        };
    }

    private static List<CimObject> processors(SchemaClass type) {
        Kind kind = new Kind(3, "Processor", "B637F346-6A0E-4DEC-AF52-BD70CB80A21D");
        List<CimObject> all = new ArrayList<>();
        for (String each : List.of("Default", "Maximum", "Minimum", "Increment")) {
            all.add(definition(type, kind, each)
                    .with("Limit", 100000L)
                    .with("VirtualQuantity", each.equals("Maximum") ? PROCESSORS_MAX : 1));
        }
        return all;
    }

    private static List<CimObject> memories(SchemaClass type) {
        Kind kind = new Kind(4, "Memory", "4764334D-E001-4176-82EE-5594EC9B530E");
        List<CimObject> all = new ArrayList<>();
        for (String each : List.of("Default", "Maximum", "Minimum", "Increment")) {
            long mib = each.equals("Maximum")
                    ? MEMORY_MAX_MIB
                    : each.equals("Default") ? MEMORY_DEFAULT_MIB : MEMORY_STEP_MIB;
            all.add(definition(type, kind, each).with("VirtualQuantity", mib));
        }
        return all;
    }

    private static CimObject definition(SchemaClass type, Kind kind, String which) {
        return new CimObject(type)
                .with("ElementName", kind.subType())
                .with("InstanceID", "Microsoft:Definition\\" + kind.pool() + "\\" + which)
                .with("ResourceSubType", UNIT + kind.subType())
                .with("ResourceType", (long) kind.type());
    }
}
