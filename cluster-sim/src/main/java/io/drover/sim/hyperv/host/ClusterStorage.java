package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The shared volume of a Windows cluster, and its disks that have drive letters. Used under the site's lock. */
public final class ClusterStorage {
    /** The path of the Cluster Shared Volume. */
    public static final String VOLUME = "C:\\ClusterStorage\\Volume1";

    private static final String PARTITION = "\\\\?\\Volume{6f1b7c52-0d0e-4b55-9a43-5a1c0e7d2f11}\\";
    private static final long SIZE_MIB = 1_024_000;

    /** The values of the volume's FaultState. */
    public enum Access {
        ONLINE(0),
        REDIRECTED(1),
        NO_ACCESS(2),
        IN_MAINTENANCE(4),
        DISMOUNTED(8);

        final long code;

        Access(long code) {
            this.code = code;
        }

        private boolean isUsable() {
            return this == ONLINE || this == REDIRECTED;
        }
    }

    private final Site site;
    private final Map<EmulatedHost, Access> accessOfNodes = new HashMap<>();
    /** The node that has each drive while that drive is in the group of no role. */
    private final Map<String, EmulatedHost> drives = new TreeMap<>();

    private Access access = Access.ONLINE;
    private long usedPercent = 40;
    private boolean isInBackup;

    ClusterStorage(Site site) {
        this.site = site;
    }

    /** Changes the state of the volume for all nodes. The VMs on it pause while it cannot be used. */
    public void setAccess(Access wanted) {
        site.hosts().forEach(host -> setAccess(host, wanted));
        accessOfNodes.clear();
        access = wanted;
    }

    /** Changes the state of the volume for one node. */
    public void setAccess(EmulatedHost node, Access wanted) {
        boolean wasUsable = accessOf(node).isUsable();
        accessOfNodes.put(node, wanted);
        if (wasUsable == wanted.isUsable()) {
            return;
        }
        for (Vm vm : onVolume(node)) {
            if (wasUsable) {
                new OtherHands(node, vm).stallStorage();
            } else {
                new OtherHands(node, vm).returnStorage();
            }
        }
    }

    private Access accessOf(EmulatedHost node) {
        return accessOfNodes.getOrDefault(node, access);
    }

    /** Gives the cluster a disk with a drive letter, such as {@code E:}, which is online on one node. */
    public void addDrive(EmulatedHost node, String drive) {
        if (!drive.matches("[D-Z]:") || !site.cluster().has(node)) {
            throw new IllegalArgumentException("drive '" + drive + "' (expected: D: to Z:, on a node of the cluster)");
        }
        drives.put(drive, node);
        site.storage().mountDrive(drive);
    }

    /** Returns a drive that must have been added. */
    String drive(String drive) {
        if (!drives.containsKey(drive)) {
            throw new IllegalArgumentException("drive '" + drive + "' (expected: one of " + drives.keySet() + ")");
        }
        return drive;
    }

    /** Returns whether a file is on a disk in the group of a VM's role. */
    boolean movesWith(Vm vm, String path) {
        return disksOf(vm).flatMap(disk -> disk.drive().stream()).anyMatch(drive -> isOn(drive, path));
    }

    private Stream<ClusterRole.Disk> disksOf(Vm vm) {
        return site.cluster().roles().stream()
                .filter(role -> role.vmId.equals(vm.id()))
                .flatMap(role -> role.disks.stream());
    }

    /** Returns why a node would not reach the cluster's storage that holds a VM's files, if the VM were there. */
    Optional<MsvmError> accessProblem(EmulatedHost node, Vm vm) {
        return Stream.concat(Stream.of(vm.configuration()), vm.diskPaths().stream())
                .filter(path -> site.cluster().has(node) && !reaches(node, path) && !movesWith(vm, path))
                .findFirst()
                .map(path -> MsvmError.of(
                        "", MsvmError.PATH_NOT_FOUND, "'" + node.hostName() + "' cannot reach '" + path + "'"));
    }

    private boolean reaches(EmulatedHost node, String path) {
        return isOn(VOLUME, path)
                ? accessOf(node).isUsable()
                : drives.keySet().stream()
                        .filter(drive -> isOn(drive, path))
                        .allMatch(drive -> holderOf(drive) == node);
    }

    private EmulatedHost holderOf(String drive) {
        return site.cluster().roles().stream()
                .filter(role ->
                        role.disks.stream().anyMatch(disk -> disk.drive().equals(Optional.of(drive))))
                .map(role -> role.owner)
                .findFirst()
                .orElseGet(() -> Objects.requireNonNull(drives.get(drive)));
    }

    private static boolean isOn(String mount, String path) {
        return path.regionMatches(true, 0, mount + "\\", 0, mount.length() + 1);
    }

    private List<Vm> onVolume(EmulatedHost host) {
        return host.vms().stream()
                .filter(vm -> site.cluster().has(host) && vm.configuration().startsWith(VOLUME + "\\"))
                .toList();
    }

    public void setUsedPercent(long percent) {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("used: " + percent + " (expected: 0 to 100)");
        }
        usedPercent = percent;
    }

    public void setInBackup(boolean isOn) {
        isInBackup = isOn;
    }

    Access access() {
        return access;
    }

    /** Returns the volume as one node describes it. */
    CimObject volume(SchemaClass type, EmulatedHost node) {
        return new CimObject(type)
                .with("Name", VOLUME)
                .with("BackupState", isInBackup ? 1L : 0L)
                .with("FaultState", accessOf(node).code);
    }

    List<CimObject> partitions(SchemaClass type) {
        return Stream.concat(
                        Stream.of(partition(type)), drives.keySet().stream().map(drive -> partition(type, drive)))
                .toList();
    }

    static CimObject partition(SchemaClass type, String drive) {
        return new CimObject(type)
                .with("Path", drive)
                .with("MountPoints", List.of(drive))
                .with("FreeSpace", SIZE_MIB / 2)
                .with("TotalSize", SIZE_MIB);
    }

    CimObject partition(SchemaClass type) {
        return new CimObject(type)
                .with("Path", PARTITION)
                .with("FreeSpace", SIZE_MIB * (100 - usedPercent) / 100)
                .with("TotalSize", SIZE_MIB);
    }
}
