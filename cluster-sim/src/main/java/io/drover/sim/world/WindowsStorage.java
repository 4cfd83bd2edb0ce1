package io.drover.sim.world;

import io.drover.model.NodeId;
import io.drover.model.windows.ObservedPart;
import io.drover.model.windows.PartState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The storage of a simulated Windows cluster. With Storage Spaces Direct, its virtual disks are two-way mirrors over all
 * nodes. A node's data is stale from when its disks go away until the repair after their return has ended. Times are in
 * nanoseconds.
 */
public final class WindowsStorage {
    /** A repair is unlisted for this long, and then suspended for as long again, or for a quarter of its time each. */
    private static final long LATE = 10_000_000_000L;

    private static final long TIB = 1L << 40;
    private static final long REPAIRED_BYTES = TIB / 16;

    private final World world;
    private final SimWindowsCluster cluster;
    private final List<Job> jobs = new ArrayList<>();
    private final Set<NodeId> away = new TreeSet<>();
    private final Set<NodeId> inMaintenance = new TreeSet<>();

    /** The paused nodes whose disks a person has taken out of maintenance mode. */
    private final Set<NodeId> released = new TreeSet<>();

    private final Map<NodeId, Long> staleUntil = new TreeMap<>();
    private final Map<NodeId, Disk> disks = new TreeMap<>();
    private Kind kind = Kind.SAN;
    private VirtualDisk virtualDisk = VirtualDisk.HEALTHY;
    private Pool pool = Pool.HEALTHY;
    private long repairTime;
    private long repairEndsAt;

    /** The storage and the version of Windows. */
    public enum Kind {
        SAN,
        /** A node's disks are away while it is out. */
        S2D_2019,
        /** They are also away from its pause until its resume. */
        S2D_2022,
        /** Its storage behaves as that of 2022. */
        AZURE_LOCAL
    }

    /** What a storage job does, and how it shows. */
    public enum Work {
        REPAIR,
        /** A repair that stays suspended until its end. */
        HUNG,
        /** A repair whose translated name passes for that of a routine job. */
        UNKNOWN_NAME,
        /** A repair beside virtual disks that say they are healthy, so that Windows accepts a pause. */
        UNANNOUNCED,
        /** No repair, but a job such as Optimize. */
        ROUTINE
    }

    /** The state of the second virtual disk, which holds no role's files. */
    public enum VirtualDisk {
        HEALTHY,
        DEGRADED,
        INACCESSIBLE,
        OFFLINE
    }

    /** The pool's own state. A disk that is not healthy adds a warning. */
    public enum Pool {
        HEALTHY,
        WARNING,
        READ_ONLY
    }

    /** The state of one of a node's disks. Its data is repaired onto the others. */
    public enum Disk {
        HEALTHY,
        LOST,
        IN_MAINTENANCE,
        WARNING
    }

    private record Job(Work work, long listedAt, long runsAt, long endsAt) {}

    WindowsStorage(World world, SimWindowsCluster cluster) {
        this.world = world;
        this.cluster = cluster;
    }

    void form(Kind kind, long repairTime) {
        this.kind = kind;
        this.repairTime = repairTime;
    }

    public boolean isSpacesDirect() {
        return kind != Kind.SAN;
    }

    /** Returns when the latest repair ends or has ended. */
    public long repairEndsAt() {
        return repairEndsAt;
    }

    /** Returns whether a node's disks are away, or hold stale data. Nothing is lost if it goes down. */
    public boolean isStale(NodeId node) {
        return away.contains(node) || staleUntil.getOrDefault(node, 0L) > now();
    }

    public boolean isAway(NodeId node) {
        return away.contains(node);
    }

    /** Returns whether a copy of some data is missing or stale, whatever Windows says of the virtual disks. */
    public boolean lacksRedundancy() {
        return !away.isEmpty() || repairEndsAt > now() || virtualDisk == VirtualDisk.DEGRADED;
    }

    /** Returns whether a repair runs for another reason than the return of a node's disks. */
    public boolean hasOtherRepair() {
        return unfinished().stream()
                .anyMatch(job -> job.work() != Work.ROUTINE && !staleUntil.containsValue(job.endsAt()));
    }

    public boolean hasInaccessibleDisk() {
        return virtualDisk == VirtualDisk.INACCESSIBLE || hasLostMostDisks();
    }

    /** Returns whether a node that is in has a disk in this state. */
    public boolean has(Disk state) {
        return disks.entrySet().stream().anyMatch(disk -> disk.getValue() == state && !away.contains(disk.getKey()));
    }

    /** Returns whether a disk is in maintenance mode for another reason than its node's pause. */
    public boolean hasDiskInMaintenance() {
        return has(Disk.IN_MAINTENANCE) || !inMaintenance.isEmpty();
    }

    public Pool pool() {
        return pool;
    }

    /** Returns whether Windows refuses a pause with ERROR_CLUSTER_SPACE_DEGRADED. */
    boolean refusesPause() {
        return isDegraded() || virtualDisk == VirtualDisk.DEGRADED || virtualDisk == VirtualDisk.INACCESSIBLE;
    }

    private boolean isDegraded() {
        return !away.isEmpty()
                || unfinished().stream().anyMatch(job -> job.work() != Work.UNANNOUNCED && job.work() != Work.ROUTINE);
    }

    private boolean hasLostMostDisks() {
        return 2 * away.size() > cluster.nodes().size();
    }

    /** Begins a job that lasts this long. */
    public void begin(Work work, long length) {
        if (length > 0) {
            long late = work == Work.UNANNOUNCED ? 0 : Math.min(LATE, length / 4);
            long end = now() + length;
            jobs.add(new Job(work, now() + late, work == Work.HUNG ? end : now() + 2 * late, end));
            repairEndsAt = work == Work.ROUTINE ? repairEndsAt : Math.max(repairEndsAt, end);
            cluster.note(work == Work.ROUTINE ? "a routine storage job begins" : "a storage repair begins");
            world.kernel().plan(end, () -> cluster.note("a storage job ends"));
        }
    }

    public void set(VirtualDisk state) {
        virtualDisk = state;
    }

    public void set(Pool state) {
        pool = state;
    }

    public void set(NodeId node, Disk state) {
        if (disks.put(node, state) != state && (state == Disk.LOST || state == Disk.IN_MAINTENANCE)) {
            begin(Work.REPAIR, repairTime);
        }
    }

    /** Puts all of a node's disks into storage maintenance mode as an administrator does, or takes them out, also after a drain. */
    public void maintain(NodeId node, boolean isOn) {
        if (isOn) {
            inMaintenance.add(node);
        } else {
            inMaintenance.remove(node);
            released.add(node);
        }
        follow();
    }

    /** Ends every fault and job, and makes later repairs instant. */
    void mend() {
        jobs.clear();
        inMaintenance.clear();
        released.clear();
        staleUntil.clear();
        disks.clear();
        virtualDisk = VirtualDisk.HEALTHY;
        pool = Pool.HEALTHY;
        repairTime = 0;
        repairEndsAt = Math.min(repairEndsAt, now());
    }

    /** Lets the disks follow their nodes. */
    void follow() {
        jobs.removeIf(job -> job.endsAt() <= now());
        released.removeIf(node -> cluster.pause(node).isEmpty());
        for (NodeId node : isSpacesDirect() ? cluster.nodes() : List.<NodeId>of()) {
            if (!cluster.answersOn(node) || isInMaintenance(node)) {
                away.add(node);
            } else if (away.remove(node)) {
                staleUntil.put(node, now() + repairTime);
                begin(Work.REPAIR, repairTime);
            }
        }
    }

    private boolean isInMaintenance(NodeId node) {
        return inMaintenance.contains(node)
                || (kind != Kind.S2D_2019 && cluster.pause(node).isPresent() && !released.contains(node));
    }

    /** Returns the virtual disks and the jobs. */
    List<ObservedPart> virtualDisks() {
        if (!isSpacesDirect()) {
            return List.of();
        }
        PartState mirror = hasLostMostDisks()
                ? PartState.VIRTUAL_DISK_INACCESSIBLE
                : isDegraded() ? PartState.VIRTUAL_DISK_DEGRADED : PartState.VIRTUAL_DISK_HEALTHY;
        PartState second = switch (virtualDisk) {
            case HEALTHY -> mirror;
            case DEGRADED -> PartState.VIRTUAL_DISK_DEGRADED;
            case INACCESSIBLE -> PartState.VIRTUAL_DISK_INACCESSIBLE;
            case OFFLINE -> PartState.VIRTUAL_DISK_OFFLINE;
        };
        List<ObservedPart> parts = new ArrayList<>();
        parts.add(ObservedPart.of(
                kind == Kind.S2D_2019 ? PartState.SPACES_DIRECT_BEFORE_2022 : PartState.SPACES_DIRECT, ""));
        parts.add(ObservedPart.of(mirror, "Volume1"));
        parts.add(ObservedPart.of(second, "Volume2"));
        unfinished().stream().filter(job -> job.listedAt() <= now()).forEach(job -> parts.add(described(job)));
        return Collections.unmodifiableList(parts);
    }

    private ObservedPart described(Job job) {
        boolean runs = job.runsAt() <= now();
        double share = runs ? (double) (now() - job.runsAt()) / (job.endsAt() - job.runsAt()) : 0;
        return switch (job.work()) {
            case ROUTINE -> ObservedPart.of(PartState.ROUTINE_JOB, "Volume1-Optimize");
            case UNKNOWN_NAME -> ObservedPart.of(PartState.ROUTINE_JOB, "Volume1-Reparatur");
            case REPAIR, HUNG, UNANNOUNCED ->
                ObservedPart.of(runs ? PartState.REPAIR_RUNNING : PartState.REPAIR_WAITING, "Volume1-Repair")
                        .withBytes((long) (share * REPAIRED_BYTES), REPAIRED_BYTES);
        };
    }

    /** Returns the pool, and the disks that are not healthy. Windows does not say which node has a disk. */
    List<ObservedPart> poolAndDisks() {
        if (!isSpacesDirect()) {
            return List.of();
        }
        List<ObservedPart> parts = new ArrayList<>();
        for (NodeId node : cluster.nodes()) {
            Disk disk = isInMaintenance(node)
                    ? Disk.IN_MAINTENANCE
                    : away.contains(node) ? Disk.LOST : disks.getOrDefault(node, Disk.HEALTHY);
            String name = "Disk " + (1001 + 1000 * cluster.nodes().indexOf(node));
            switch (disk) {
                case HEALTHY -> {}
                case LOST -> parts.add(ObservedPart.of(PartState.POOL_DISK_LOST, name));
                case IN_MAINTENANCE -> parts.add(ObservedPart.of(PartState.POOL_DISK_IN_MAINTENANCE, name));
                case WARNING -> parts.add(ObservedPart.of(PartState.POOL_DISK_WARNING, name));
            }
        }
        PartState state = pool == Pool.READ_ONLY || hasLostMostDisks()
                ? PartState.POOL_READ_ONLY
                : pool == Pool.WARNING || !parts.isEmpty() ? PartState.POOL_WARNING : PartState.POOL_HEALTHY;
        parts.add(0, ObservedPart.of(state, "S2D on WINDOWS").withBytes(4 * TIB, 8 * TIB));
        return Collections.unmodifiableList(parts);
    }

    private List<Job> unfinished() {
        return jobs.stream().filter(job -> job.endsAt() > now()).toList();
    }

    private long now() {
        return world.kernel().now();
    }
}
