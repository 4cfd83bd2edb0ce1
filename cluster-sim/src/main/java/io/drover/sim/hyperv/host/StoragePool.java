package io.drover.sim.hyperv.host;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The pool of Storage Spaces Direct, in which each node has one disk. A node's data is stale while its disk is away,
 * and is repaired when the disk returns. A cluster on a SAN has no pool. Used under the site's lock.
 */
public final class StoragePool {
    /** The virtual disk of the shared volume. */
    public static final String VOLUME_DISK = "Volume1";

    private static final int COPIES = 3;
    private static final long STALE_BYTES_AT_ONCE = 1L << 30;
    private static final long STALE_BYTES_A_SECOND = 10L << 20;

    /** How the repairs behave. */
    public enum Repairs {
        USUAL,
        /** They stop halfway. */
        HANGING,
        /** Their name is in another language. */
        TRANSLATED,
        /** They stay listed when they are completed. */
        STAYING_LISTED,
        /** An Optimize job runs beside them, and never ends. */
        BESIDE_OPTIMIZE
    }

    /** The states of a virtual disk, with its HealthStatus, OperationalStatus and DetachedReason. */
    public enum VirtualDisk {
        HEALTHY(0, 2, 1),
        DEGRADED(1, 3, 1),
        UNHEALTHY(2, 53251, 1),
        DETACHED(5, 53250, 3),
        OFFLINE(5, 53250, 2);

        final long health;
        final long status;
        final long reason;

        VirtualDisk(long health, long status, long reason) {
            this.health = health;
            this.status = status;
            this.reason = reason;
        }
    }

    /** A repair of one node's data. */
    record Repair(Instant begunAt, Duration length, long bytes) {}

    /** One node's part of the pool. */
    static final class Disk {
        final ClusterNode node;
        long health;
        boolean isRetired;
        boolean isInMaintenance;
        Optional<Instant> awaySince = Optional.empty();
        Optional<Repair> repair = Optional.empty();

        Disk(ClusterNode node) {
            this.node = node;
        }
    }

    private final Site site;
    private final Map<String, Disk> disks = new TreeMap<>();
    private final Map<String, VirtualDisk> virtualDisks = new TreeMap<>(Map.of(VOLUME_DISK, VirtualDisk.HEALTHY));
    private boolean isEnabled;
    private Duration repairTime = Duration.ofSeconds(20);
    private Repairs repairs = Repairs.USUAL;
    private OptionalLong health = OptionalLong.empty();
    private long usedPercent = 50;
    private boolean isThin;

    StoragePool(Site site) {
        this.site = site;
    }

    public void setEnabled(boolean isOn) {
        isEnabled = isOn;
    }

    /** Sets how long the repairs take that begin from now on. Any length but zero enables the pool. */
    public void setRepairTime(Duration length) {
        repairTime = length;
        isEnabled |= !length.isZero();
    }

    public void setRepairs(Repairs kind) {
        repairs = kind;
    }

    /**
     * Changes a node's disk, and enables the pool.
     *
     * @param status its HealthStatus: 0 healthy, 1 warning, 2 unhealthy, 5 unknown
     */
    public void setDisk(EmulatedHost host, long status, boolean isRetired) {
        isEnabled = true;
        disk(host).health = status;
        disk(host).isRetired = isRetired;
    }

    /** Sets the pool's own HealthStatus, or has it follow the disks again, and enables the pool. */
    public void setHealth(OptionalLong status) {
        isEnabled = true;
        health = status;
    }

    /** Sets how much of the pool is allocated. Its health does not follow. */
    public void setUsedPercent(long percent) {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("used: " + percent + " (expected: 0 to 100)");
        }
        usedPercent = percent;
    }

    /** Makes the virtual disks thin, or fixed. */
    public void setThin(boolean isOn) {
        isThin = isOn;
    }

    /** Adds or changes a virtual disk, and enables the pool. A healthy one is degraded while any data is stale. */
    public void setVirtualDisk(String name, VirtualDisk state) {
        isEnabled = true;
        virtualDisks.put(name, state);
    }

    /** Puts a node's disk into storage maintenance mode, or takes it out. */
    public void setMaintenance(EmulatedHost host, boolean isOn) {
        disk(host).isInMaintenance = isOn && isEnabled;
        follow(host);
    }

    /** Begins a repair of a node's data while the node stays, as after the exchange of a disk. Enables the pool. */
    public void beginRepair(EmulatedHost host) {
        isEnabled = true;
        disk(host).repair = Optional.of(new Repair(host.now(), repairTime, STALE_BYTES_AT_ONCE));
    }

    /** Has a node's disk go into maintenance mode after its drain, and leave it on its resume, from 2022 on. */
    void setDrained(EmulatedHost host, boolean isDrained) {
        if (host.equipment().release().drainsStorage()) {
            setMaintenance(host, isDrained);
        }
    }

    /** Notes that a node has shut down in order. */
    void checkShutdown(EmulatedHost host) {
        if (isEnabled && !disk(host).isInMaintenance) {
            site.ledger().noteRisk(host.hostName() + " shut down without storage maintenance mode");
        }
    }

    /** Has a node's disk leave or return with its node. */
    void follow(EmulatedHost host) {
        Disk disk = disk(host);
        boolean isAway = disk.isInMaintenance || !disk.node.isActive;
        if (isAway && disk.awaySince.isEmpty()) {
            disk.awaySince = Optional.of(host.now());
            disk.repair = Optional.empty();
            noteLosses(host);
        } else if (!isAway && disk.awaySince.isPresent()) {
            long bytes = staleBytes(disk);
            disk.repair = Optional.of(new Repair(host.now(), repairTime, bytes)).filter(_ -> isEnabled);
            disk.awaySince = Optional.empty();
        }
    }

    private void noteLosses(EmulatedHost host) {
        String what = ClusterStorage.VOLUME + ": " + host.hostName() + " went down ";
        for (Disk stale : disks()) {
            if (isUnderRepair(stale)) {
                site.ledger().note(what + "before the storage of " + stale.node.host.hostName() + " was repaired");
            }
        }
        long away = disks().stream().filter(disk -> disk.awaySince.isPresent()).count();
        if (away >= Math.min(COPIES, disks.size())
                && !site.cluster().activeNodes().isEmpty()) {
            site.ledger().note(what + "with the last copy of the data");
        }
    }

    long staleBytes(Disk disk) {
        Instant now = site.timeline().instant();
        return STALE_BYTES_AT_ONCE
                + STALE_BYTES_A_SECOND
                        * Duration.between(disk.awaySince.orElse(now), now).toSeconds();
    }

    /** Returns how much of a repair is done, from 0 to 1. */
    double progress(Repair repair) {
        long millis =
                Duration.between(repair.begunAt(), site.timeline().instant()).toMillis();
        double share =
                repair.length().isZero() ? 1 : (double) millis / repair.length().toMillis();
        return Math.min(share, repairs == Repairs.HANGING ? 0.5 : 1);
    }

    boolean isRepairing() {
        return disks().stream().anyMatch(this::isUnderRepair);
    }

    private boolean isUnderRepair(Disk disk) {
        return disk.repair.filter(repair -> progress(repair) < 1).isPresent();
    }

    /** Returns whether a virtual disk lacks a copy for another reason than that this node's disk is away. */
    boolean refusesPause(EmulatedHost host) {
        return isRepairing()
                || disks().stream().anyMatch(disk -> disk.awaySince.isPresent() && disk.node.host != host)
                || (isEnabled
                        && virtualDisks.values().stream()
                                .anyMatch(state -> state != VirtualDisk.HEALTHY && state != VirtualDisk.OFFLINE));
    }

    boolean isEnabled() {
        return isEnabled;
    }

    long usedPercent() {
        return usedPercent;
    }

    boolean isThin() {
        return isThin;
    }

    Repairs repairs() {
        return repairs;
    }

    OptionalLong health() {
        return health;
    }

    Map<String, VirtualDisk> virtualDisks() {
        boolean isStale = isRepairing() || disks().stream().anyMatch(disk -> disk.awaySince.isPresent());
        Map<String, VirtualDisk> states = new TreeMap<>(isEnabled ? virtualDisks : Map.of());
        states.replaceAll((name, state) -> isStale && state == VirtualDisk.HEALTHY ? VirtualDisk.DEGRADED : state);
        return states;
    }

    List<Disk> disks() {
        return isEnabled ? List.copyOf(disks.values()) : List.of();
    }

    private Disk disk(EmulatedHost host) {
        return disks.computeIfAbsent(
                host.hostName(), _ -> new Disk(site.cluster().node(host)));
    }
}
