package io.drover.hyperv.management;

import static io.drover.hyperv.wsman.CimNamespace.CIMV2;
import static io.drover.hyperv.wsman.CimNamespace.CLUSTER;
import static io.drover.hyperv.wsman.CimNamespace.STORAGE;

import io.drover.hyperv.wsman.CimInstance;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the signals of Storage Spaces Direct. A cluster without it gets no storage query. Blocks for minutes. */
record SpacesSignals(SignalQueries queries) {
    private static final long BUILD_OF_2022 = 20348;

    // The values of HealthStatus.
    private static final long HEALTHY = 0;
    private static final long WARNING = 1;
    private static final long UNHEALTHY = 2;
    private static final long UNKNOWN = 5;

    private static final Map<Long, PartState> VIRTUAL_DISKS = Map.of(
            HEALTHY, PartState.VIRTUAL_DISK_HEALTHY,
            WARNING, PartState.VIRTUAL_DISK_DEGRADED,
            UNHEALTHY, PartState.VIRTUAL_DISK_INACCESSIBLE,
            UNKNOWN, PartState.VIRTUAL_DISK_INACCESSIBLE);
    private static final Map<Long, PartState> POOLS = Map.of(
            HEALTHY, PartState.POOL_HEALTHY,
            WARNING, PartState.POOL_WARNING,
            UNHEALTHY, PartState.POOL_READ_ONLY,
            UNKNOWN, PartState.POOL_READ_ONLY);
    private static final Map<Long, PartState> FAILING_DISKS =
            Map.of(WARNING, PartState.POOL_DISK_WARNING, UNHEALTHY, PartState.POOL_DISK_LOST);

    private static final long DETACHED_BY_POLICY = 2;
    private static final long THIN = 1;

    /** The unfinished values of JobState. */
    private static final Map<Long, PartState> REPAIRS = Map.of(
            2L, PartState.REPAIR_WAITING,
            3L, PartState.REPAIR_WAITING,
            4L, PartState.REPAIR_RUNNING,
            5L, PartState.REPAIR_WAITING,
            6L, PartState.REPAIR_RUNNING,
            11L, PartState.REPAIR_WAITING,
            12L, PartState.REPAIR_WAITING);

    /** Completed, terminated, killed and failed. Such jobs stay listed for a while. */
    private static final List<Long> ENDED = List.of(7L, 8L, 9L, 10L);

    private static final int IN_A_POOL = 2;
    private static final long RETIRED = 4;
    private static final int LOST_COMMUNICATION = 13;

    /** The values of OperationalStatus in, before and after storage maintenance mode. */
    private static final List<Integer> MAINTENANCE = List.of(53270, 53276, 53277);

    void readStorage() {
        if (isEnabled()) {
            queries.attempt(this::readVersion);
            queries.attempt(this::readVirtualDisks);
            queries.attempt(this::readJobs);
        }
    }

    void readPool() {
        if (isEnabled()) {
            queries.attempt(this::readPools);
            queries.attempt(this::readDisks);
        }
    }

    private boolean isEnabled() {
        return queries.some(CLUSTER, "S2DEnabled", "MSCluster_Cluster").stream()
                .anyMatch(cluster -> queries.isSet("the cluster", cluster, "S2DEnabled"));
    }

    private void readVersion() {
        for (CimInstance system : queries.some(CIMV2, "BuildNumber", "Win32_OperatingSystem")) {
            long build = ClusterCodes.of(system, "BuildNumber");
            if (ClusterCodes.isUnknown(build)) {
                queries.doubt("Windows has no BuildNumber");
            } else {
                queries.add(ObservedPart.of(
                        build < BUILD_OF_2022 ? PartState.SPACES_DIRECT_BEFORE_2022 : PartState.SPACES_DIRECT,
                        "Storage Spaces Direct"));
            }
        }
    }

    private void readVirtualDisks() {
        for (CimInstance disk : queries.some(
                STORAGE, "FriendlyName,HealthStatus,DetachedReason,ProvisioningType", "MSFT_VirtualDisk")) {
            String name = friendlyName(disk);
            boolean isOffline = ClusterCodes.of(disk, "HealthStatus") == UNKNOWN
                    && ClusterCodes.of(disk, "DetachedReason") == DETACHED_BY_POLICY;
            queries.meaning("virtual disk '" + name + "'", disk, "HealthStatus", VIRTUAL_DISKS)
                    .map(state -> ObservedPart.of(isOffline ? PartState.VIRTUAL_DISK_OFFLINE : state, name))
                    .ifPresent(queries::add);
            if (ClusterCodes.of(disk, "ProvisioningType") == THIN) {
                queries.add(ObservedPart.of(PartState.VIRTUAL_DISK_THIN, name));
            }
        }
    }

    /** No property gives a job's kind. A repair with a translated name still shows in its virtual disk's health. */
    private void readJobs() {
        for (CimInstance job : queries.list(STORAGE, "Name,JobState,BytesProcessed,BytesTotal", "MSFT_StorageJob")) {
            String name = ClusterCalls.name(job);
            String words = name.toLowerCase(Locale.ROOT);
            boolean isRepair = words.endsWith("repair") || words.endsWith("regeneration");
            if (name.isEmpty()) {
                queries.doubt("a storage job has no Name");
            } else if (!ENDED.contains(ClusterCodes.of(job, "JobState"))) {
                queries.meaning("storage job '" + name + "'", job, "JobState", REPAIRS)
                        .map(state -> ObservedPart.of(isRepair ? state : PartState.ROUTINE_JOB, name))
                        .ifPresent(part -> queries.add(measured(part, job, "BytesProcessed", "BytesTotal")));
            }
        }
    }

    private void readPools() {
        for (CimInstance pool : queries.some(
                STORAGE,
                "FriendlyName,HealthStatus,AllocatedSize,Size",
                "MSFT_StoragePool WHERE IsPrimordial = FALSE AND IsClustered = TRUE")) {
            String name = friendlyName(pool);
            queries.meaning("pool '" + name + "'", pool, "HealthStatus", POOLS)
                    .map(state -> measured(ObservedPart.of(state, name), pool, "AllocatedSize", "Size"))
                    .ifPresent(queries::add);
        }
    }

    private void readDisks() {
        List<CimInstance> pooled = queries
                .list(
                        STORAGE,
                        "DeviceId,FriendlyName,HealthStatus,OperationalStatus,Usage,CannotPoolReason,Size",
                        "MSFT_PhysicalDisk")
                .stream()
                .filter(disk -> disk.uint16s("CannotPoolReason").contains(IN_A_POOL))
                .toList();
        if (pooled.isEmpty()) {
            queries.doubt("Windows lists no MSFT_PhysicalDisk in a pool");
        }
        pooled.stream()
                .filter(disk -> ClusterCodes.of(disk, "Usage") != RETIRED)
                .forEach(this::readDisk);
        pooled.stream()
                .flatMapToLong(disk -> disk.count("Size").stream())
                .max()
                .ifPresent(size -> queries.add(
                        ObservedPart.of(PartState.POOL_DISK_LARGEST, "").withBytes(0, size)));
    }

    /** Maintenance mode explains why a disk is out of contact, but not why it is unhealthy. */
    private void readDisk(CimInstance disk) {
        String name = (disk.text("DeviceId").orElse("") + " " + friendlyName(disk)).strip();
        List<Integer> status = disk.uint16s("OperationalStatus");
        long health = ClusterCodes.of(disk, "HealthStatus");
        if (health != UNHEALTHY && status.stream().anyMatch(MAINTENANCE::contains)) {
            queries.add(ObservedPart.of(PartState.POOL_DISK_IN_MAINTENANCE, name));
        } else if (status.contains(LOST_COMMUNICATION)) {
            queries.add(ObservedPart.of(PartState.POOL_DISK_LOST, name));
        } else if (health != HEALTHY) {
            queries.meaning("pool disk '" + name + "'", disk, "HealthStatus", FAILING_DISKS)
                    .ifPresent(state -> queries.add(ObservedPart.of(state, name)));
        }
    }

    private static String friendlyName(CimInstance row) {
        return row.text("FriendlyName").orElse("");
    }

    /** The amounts only explain a state, so they may be missing. */
    private static ObservedPart measured(ObservedPart part, CimInstance row, String used, String total) {
        return part.withBytes(row.count(used).orElse(0), row.count(total).orElse(0));
    }
}
