package io.drover.sim.hyperv.host;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The shared volume of a Windows cluster, and the pool of Storage Spaces Direct. Used under the site's lock. */
public final class ClusterStorage {
    /** The path of the Cluster Shared Volume. */
    public static final String VOLUME = "C:\\ClusterStorage\\Volume1";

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
    private final Map<String, Long> poolDisks = new TreeMap<>();
    private final Map<String, Instant> repairEnds = new TreeMap<>();
    private Access access = Access.ONLINE;
    private Duration repair = Duration.ZERO;

    ClusterStorage(Site site) {
        this.site = site;
    }

    /** Changes the state of the volume. The VMs on it pause while it cannot be used. */
    public void setAccess(Access wanted) {
        boolean wasUsable = access.isUsable();
        access = wanted;
        if (wasUsable == wanted.isUsable()) {
            return;
        }
        for (EmulatedHost host : site.hosts()) {
            for (Vm vm : onVolume(host)) {
                if (wasUsable) {
                    new OtherHands(host, vm).stallStorage();
                } else {
                    new OtherHands(host, vm).returnStorage();
                }
            }
        }
    }

    private List<Vm> onVolume(EmulatedHost host) {
        return host.vms().stream()
                .filter(vm -> site.cluster().has(host) && vm.configuration().startsWith(VOLUME + "\\"))
                .toList();
    }

    /**
     * Gives a node a disk in the pool, or changes that disk.
     *
     * @param health its HealthStatus: 0 healthy, 1 warning, 2 unhealthy, 5 unknown
     */
    public void setPoolDisk(EmulatedHost host, long health) {
        poolDisks.put(site.cluster().node(host).host.hostName(), health);
    }

    /** Sets how long the storage is repaired after a node has returned. Zero, the default, is for a SAN. */
    public void setRepairTime(Duration length) {
        repair = length;
    }

    Access access() {
        return access;
    }

    /** Returns the health of each disk in the pool, by the name of the node that it is in. */
    Map<String, Long> poolDisks() {
        return new TreeMap<>(poolDisks);
    }

    /** Returns the nodes whose copy of the data is not current yet. */
    List<String> underRepair() {
        return repairEnds.entrySet().stream()
                .filter(end -> site.timeline().instant().isBefore(end.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    void nodeReturned(EmulatedHost host) {
        repairEnds.put(host.hostName(), host.now().plus(repair));
    }

    void nodeLeft(EmulatedHost host) {
        repairEnds.remove(host.hostName());
        for (String stale : underRepair()) {
            site.ledger()
                    .note(VOLUME + ": " + host.hostName() + " went down before the storage of " + stale
                            + " was repaired");
        }
    }
}
