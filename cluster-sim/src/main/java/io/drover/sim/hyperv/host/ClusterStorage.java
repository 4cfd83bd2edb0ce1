package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.repository.CimObject;
import io.drover.sim.hyperv.schema.SchemaClass;
import java.util.List;

/** The shared volume of a Windows cluster. Used under the site's lock. */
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
    private Access access = Access.ONLINE;
    private long usedPercent = 40;
    private boolean isInBackup;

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

    CimObject volume(SchemaClass type) {
        return new CimObject(type)
                .with("Name", VOLUME)
                .with("BackupState", isInBackup ? 1L : 0L)
                .with("FaultState", access.code);
    }

    CimObject partition(SchemaClass type) {
        return new CimObject(type)
                .with("Path", PARTITION)
                .with("FreeSpace", SIZE_MIB * (100 - usedPercent) / 100)
                .with("TotalSize", SIZE_MIB);
    }
}
