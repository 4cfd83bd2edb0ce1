package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Storage Spaces Direct, as root/Microsoft/Windows/Storage describes it. Every node lists all of it. */
record PoolObjects(EmulatedHost host) {
    private static final long HEALTHY = 0;
    private static final long WARNING = 1;
    private static final long DISK_BYTES = 4L << 40;

    private static final long OK = 2;
    private static final long PREDICTED_FAILURE = 5;
    private static final long LOST_COMMUNICATION = 13;
    private static final long FAILED_MEDIA = 53252;
    private static final long MAINTENANCE_MODE = 53270;

    private static final long AUTO_SELECT = 1;
    private static final long RETIRED = 4;
    private static final long THIN = 1;
    private static final long FIXED = 2;

    private static final long RUNNING = 4;
    private static final long SUSPENDED = 5;
    private static final long COMPLETED = 7;

    // The shares of its time for which a repair is not listed, and until which it is suspended.
    private static final double UNLISTED_UNTIL = 0.05;
    private static final double SUSPENDED_UNTIL = 0.1;

    void addTo(Map<String, Function<SchemaClass, List<CimObject>>> sources) {
        sources.put("MSFT_StoragePool", this::pools);
        sources.put("MSFT_VirtualDisk", type -> isNode() ? virtualDisks(type) : List.of());
        sources.put("MSFT_StorageJob", type -> isNode() ? jobs(type) : List.of());
    }

    private StoragePool pool() {
        return host.site().cluster().pool();
    }

    private boolean isNode() {
        return host.site().cluster().has(host) && pool().isEnabled();
    }

    List<CimObject> disks(SchemaClass type) {
        List<CimObject> all = new ArrayList<>();
        for (StoragePool.Disk disk : isNode() ? pool().disks() : List.<StoragePool.Disk>of()) {
            all.add(HealthRecords.disk(type, disk.node.host.hostName(), 1001 + all.size(), health(disk), true)
                    .with("OperationalStatus", status(disk))
                    .with("Size", DISK_BYTES)
                    .with("Usage", disk.isRetired ? RETIRED : AUTO_SELECT));
        }
        return all;
    }

    private static long health(StoragePool.Disk disk) {
        return disk.health == HEALTHY && disk.awaySince.isPresent() ? WARNING : disk.health;
    }

    private static List<Long> status(StoragePool.Disk disk) {
        List<Long> status = new ArrayList<>();
        if (disk.isInMaintenance) {
            status.add(MAINTENANCE_MODE);
        }
        if (!disk.node.isActive) {
            status.add(LOST_COMMUNICATION);
        } else {
            status.add(disk.health == HEALTHY ? OK : disk.health == WARNING ? PREDICTED_FAILURE : FAILED_MEDIA);
        }
        return status;
    }

    private List<CimObject> pools(SchemaClass type) {
        CimObject primordial = pool(type, "Primordial", HEALTHY).with("IsPrimordial", true);
        if (!isNode()) {
            return List.of(primordial);
        }
        boolean isSound = pool().disks().stream().allMatch(disk -> disk.isRetired || health(disk) == HEALTHY);
        long size = DISK_BYTES * pool().disks().size();
        return List.of(
                primordial,
                pool(type, "S2D on " + EmulatedCluster.NAME, pool().health().orElse(isSound ? HEALTHY : WARNING))
                        .with("IsPrimordial", false)
                        .with("AllocatedSize", size * pool().usedPercent() / 100)
                        .with("Size", size));
    }

    private CimObject pool(SchemaClass type, String name, long health) {
        return object(type, name)
                .with("FriendlyName", name)
                .with("HealthStatus", health)
                .with("IsClustered", isNode());
    }

    private List<CimObject> virtualDisks(SchemaClass type) {
        return pool().virtualDisks().entrySet().stream()
                .map(disk -> object(type, disk.getKey())
                        .with("DetachedReason", disk.getValue().reason)
                        .with("FriendlyName", disk.getKey())
                        .with("ProvisioningType", pool().isThin() ? THIN : FIXED)
                        .with("HealthStatus", disk.getValue().health)
                        .with("OperationalStatus", List.of(disk.getValue().status)))
                .toList();
    }

    /** A repair cannot run while its disk is away, but it is listed. */
    private List<CimObject> jobs(SchemaClass type) {
        StoragePool.Repairs kind = pool().repairs();
        String name = StoragePool.VOLUME_DISK + (kind == StoragePool.Repairs.TRANSLATED ? "-Reparatur" : "-Repair");
        List<CimObject> all = new ArrayList<>();
        for (StoragePool.Disk disk : pool().disks()) {
            CimObject job = object(type, disk.node.host.hostName()).with("Name", name);
            if (disk.awaySince.isPresent()) {
                all.add(at(job, SUSPENDED, 0, pool().staleBytes(disk)));
            }
            disk.repair.ifPresent(repair -> {
                double done = pool().progress(repair);
                if (done == 1 && kind == StoragePool.Repairs.STAYING_LISTED) {
                    all.add(at(job, COMPLETED, 1, repair.bytes()));
                } else if (done < 1 && done >= SUSPENDED_UNTIL) {
                    all.add(at(job, RUNNING, done, repair.bytes()));
                } else if (done < 1 && done >= UNLISTED_UNTIL) {
                    all.add(at(job, SUSPENDED, 0, repair.bytes()));
                }
            });
        }
        if (kind == StoragePool.Repairs.BESIDE_OPTIMIZE) {
            all.add(at(object(type, "Optimize").with("Name", "Optimize"), RUNNING, 0, DISK_BYTES));
        }
        return all;
    }

    private static CimObject at(CimObject job, long state, double done, long bytes) {
        return job.with("JobState", state)
                .with("BytesProcessed", (long) (bytes * done))
                .with("BytesTotal", bytes)
                .with("PercentComplete", (long) (100 * done));
    }

    private static CimObject object(SchemaClass type, String name) {
        return new CimObject(type).with("ObjectId", Switches.id(type.name(), name));
    }
}
