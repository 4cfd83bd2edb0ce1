package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/** Disks, services and files of the host's system: those that clients ask about. */
final class SystemParts {
    private static final long FIXED_DISK = 3;
    private static final List<String> DRIVES = List.of("C:", "D:");

    /** The size of a volume whose use has been set. */
    private static final long SET_SIZE = 1000L << 30;

    // The return codes of Win32_Service.
    private static final long NOT_SUPPORTED = 1;
    private static final long NOT_STARTED = 6;
    private static final long ALREADY_RUNNING = 10;

    private final EmulatedHost host;

    SystemParts(EmulatedHost host) {
        this.host = host;
    }

    void addTo(Map<String, Function<SchemaClass, List<CimObject>>> sources) {
        sources.put("Win32_Volume", this::volumes);
        sources.put("MSFT_Volume", this::storageVolumes);
        sources.put("Win32_LogicalDisk", this::disks);
        sources.put("Win32_Service", this::services);
        sources.put("CIM_DataFile", this::files);
    }

    void addTo(HostMethods methods) {
        methods.add("Win32_Service", "StopService", (target, inputs) -> control(target, true));
        methods.add("Win32_Service", "StartService", (target, inputs) -> control(target, false));
    }

    /** Only the management service can be stopped. */
    private Map<String, Object> control(CimObject service, boolean stops) {
        if (!service.text("Name").equals("vmms")) {
            return MethodResult.of(NOT_SUPPORTED);
        } else if (host.hasService() != stops) {
            return MethodResult.of(stops ? NOT_STARTED : ALREADY_RUNNING);
        }
        host.setServiceStopped(stops);
        return MethodResult.of(ReturnCode.DONE);
    }

    private String volumePath(String drive) {
        return "\\\\?\\Volume{" + Switches.id(host.hostName(), "volume " + drive) + "}\\";
    }

    /** Reports the free space of the folder that backs all storage, as half of the volume, however full the real disk is. */
    private CimObject withSpace(CimObject volume, String size, String free) {
        try {
            long usable = Files.getFileStore(host.storage().root()).getUsableSpace();
            return volume.with(size, 2 * usable).with(free, usable);
        } catch (IOException e) {
            throw new UncheckedIOException("emulated storage", e);
        }
    }

    private List<CimObject> volumes(SchemaClass type) {
        Map<String, Long> usedPercents = host.equipment().usedPercents();
        List<CimObject> all = new ArrayList<>();
        Set<String> drives = new TreeSet<>(DRIVES);
        drives.addAll(usedPercents.keySet());
        for (String drive : drives) {
            CimObject volume = new CimObject(type)
                    .with("Caption", drive + "\\")
                    .with("DeviceID", volumePath(drive))
                    .with("DriveLetter", drive)
                    .with("DriveType", FIXED_DISK)
                    .with("FileSystem", "NTFS")
                    .with("Name", drive + "\\");
            Long used = usedPercents.get(drive);
            all.add(
                    used == null
                            ? withSpace(volume, "Capacity", "FreeSpace")
                            : volume.with("Capacity", SET_SIZE).with("FreeSpace", SET_SIZE / 100 * (100 - used)));
        }
        return all;
    }

    private List<CimObject> storageVolumes(SchemaClass type) {
        CimObject volume = new CimObject(type)
                .with("AllocationUnitSize", 4096L)
                .with("DriveLetter", "C")
                .with("DriveType", FIXED_DISK)
                .with("FileSystem", "NTFS")
                .with("HealthStatus", 0L)
                .with("ObjectId", volumePath("C:"))
                .with("OperationalStatus", List.of(2L))
                .with("Path", volumePath("C:"))
                .with("UniqueId", volumePath("C:"));
        return List.of(withSpace(volume, "Size", "SizeRemaining"));
    }

    private List<CimObject> disks(SchemaClass type) {
        CimObject disk = new CimObject(type)
                .with("Caption", "C:")
                .with("CreationClassName", type.name())
                .with("Description", "Local Fixed Disk")
                .with("DeviceID", "C:")
                .with("DriveType", FIXED_DISK)
                .with("FileSystem", "NTFS")
                .with("Name", "C:")
                .with("SystemCreationClassName", "Win32_ComputerSystem")
                .with("SystemName", host.hostName());
        return List.of(withSpace(disk, "Size", "FreeSpace"));
    }

    private List<CimObject> services(SchemaClass type) {
        List<CimObject> all = new ArrayList<>(List.of(
                service(type, "vmms", "Hyper-V Virtual Machine Management", "C:\\Windows\\system32\\vmms.exe")
                        .with("Started", host.hasService())
                        .with("State", host.hasService() ? "Running" : "Stopped"),
                service(
                        type,
                        "WinRM",
                        "Windows Remote Management (WS-Management)",
                        "C:\\Windows\\System32\\svchost.exe -k NetworkService -p")));
        CimObject cluster = service(type, "ClusSvc", "Cluster Service", "C:\\Windows\\Cluster\\clussvc.exe -s");
        if (host.misbehaviours().has(Misbehaviour.CLUSTER_SERVICE)
                || host.site().cluster().runsOn(host)) {
            all.add(cluster);
        } else if (host.site().cluster().has(host)) {
            all.add(cluster.with("Started", false).with("State", "Stopped"));
        } else if (host.misbehaviours().has(Misbehaviour.CLUSTER_FEATURE)) {
            all.add(cluster.with("StartMode", "Disabled").with("Started", false).with("State", "Stopped"));
        }
        return all;
    }

    private CimObject service(SchemaClass type, String name, String displayName, String path) {
        return new CimObject(type)
                .with("AcceptPause", false)
                .with("AcceptStop", true)
                .with("Caption", displayName)
                .with("CreationClassName", type.name())
                .with("DisplayName", displayName)
                .with("ExitCode", 0L)
                .with("Name", name)
                .with("PathName", path)
                .with("StartMode", "Auto")
                .with("Started", true)
                .with("State", "Running")
                .with("Status", "OK")
                .with("SystemCreationClassName", "Win32_ComputerSystem")
                .with("SystemName", host.hostName());
    }

    /** Returns a single file, whose version tells clients the Hyper-V version. */
    private List<CimObject> files(SchemaClass type) {
        return List.of(new CimObject(type)
                .with("Caption", "c:\\windows\\system32\\vmms.exe")
                .with("CreationClassName", "CIM_LogicalFile")
                .with("CSCreationClassName", "Win32_ComputerSystem")
                .with("CSName", host.hostName())
                .with("Drive", "c:")
                .with("Extension", "exe")
                .with("FileName", "vmms")
                .with("FileType", "Application")
                .with("FSName", "NTFS")
                .with("Name", "c:\\windows\\system32\\vmms.exe")
                .with("Path", "\\windows\\system32\\")
                .with("Readable", true)
                .with("Status", "OK")
                .with("Version", SystemObjects.VERSION + ".1"));
    }
}
