package io.drover.hyperv.host;

import io.drover.hyperv.calls.HostCalls;
import io.drover.hyperv.wsman.CimNamespace;
import io.drover.hyperv.wsman.CimQuery;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.HostFinding;
import java.util.ArrayList;
import java.util.List;

/** The physical disks that a host lists, and which of them are faults of that host. Blocks. */
public record PhysicalDisks(HostCalls calls) {
    private static final CimQuery DISKS = CimQuery.of(
            CimNamespace.STORAGE, "SELECT DeviceId,FriendlyName,HealthStatus,CannotPoolReason FROM MSFT_PhysicalDisk");
    private static final int HEALTHY = 0;
    private static final int WARNING = 1;
    private static final int UNHEALTHY = 2;
    private static final int UNKNOWN = 5;
    private static final int IN_A_POOL = 2;

    /**
     * One disk.
     *
     * @param health its HealthStatus
     * @param isInPool whether it belongs to a pool of Storage Spaces
     */
    public record Disk(String name, int health, boolean isInPool) {
        private HostFinding finding() {
            return switch (health) {
                case UNHEALTHY -> new HostFinding(HealthLevel.CRITICAL, name + " is unhealthy");
                case WARNING -> new HostFinding(HealthLevel.WARNING, name + " has a warning");
                default ->
                    new HostFinding(
                            HealthLevel.WARNING, "the health of " + name + " is unknown (HealthStatus " + health + ")");
            };
        }
    }

    public List<Disk> list() {
        return calls.listIfKnown("the disks of the host", DISKS).stream()
                .map(disk -> new Disk(
                        "disk " + disk.text("DeviceId").orElse("?") + " ("
                                + disk.text("FriendlyName").orElse("") + ")",
                        disk.uint16("HealthStatus").orElse(UNKNOWN),
                        disk.uint16s("CannotPoolReason").contains(IN_A_POOL)))
                .toList();
    }

    /**
     * Every node of a Windows cluster lists the disks of the whole pool, so one of those is a fault of no host. The
     * cluster itself is not asked, because it may be silent.
     */
    List<HostFinding> findings() {
        List<HostFinding> own = new ArrayList<>();
        List<HostFinding> pooled = new ArrayList<>();
        for (Disk disk : list()) {
            if (disk.health() != HEALTHY) {
                (disk.isInPool() ? pooled : own).add(disk.finding());
            }
        }
        if (!pooled.isEmpty()) {
            own.addAll(PartialChecks.orWarning(() -> new ClusterService(calls).isEnabled() ? List.of() : pooled));
        }
        return own;
    }
}
