package io.drover.sim.scenario;

import io.drover.model.problem.Cause;
import java.util.List;
import java.util.Set;

/** What can be wrong in a Windows cluster, and what that means for a person's drain, for a reboot and for the status. */
public enum WindowsRule {
    INACCESSIBLE_DISK(
            3, "virtualDisk: {state: %s}", "inaccessible", "healthy", Blocks.DRAIN, Cause.STORAGE_INACCESSIBLE),
    READ_ONLY_POOL(3, "pool: {state: %s}", "read-only", "healthy", Blocks.DRAIN, Cause.STORAGE_INACCESSIBLE),
    DEGRADED_DISK(3, "virtualDisk: {state: %s}", "degraded", "healthy", Blocks.DRAIN, Cause.NO_REDUNDANCY),
    REPAIR(2, "storageRepair: {for: %s}", "6m", "0s", Blocks.DRAIN, Cause.NO_REDUNDANCY),
    HUNG_REPAIR(3, "storageRepair: {for: %s, kind: hung}", "6m", "0s", Blocks.DRAIN, Cause.NO_REDUNDANCY),
    REPAIR_OF_UNKNOWN_NAME(
            3, "storageRepair: {for: %s, kind: unknown-name}", "6m", "0s", Blocks.DRAIN, Cause.NO_REDUNDANCY),
    UNANNOUNCED_REPAIR(3, "storageRepair: {for: %s, kind: unannounced}", "6m", "0s", Blocks.DRAIN, Cause.NO_REDUNDANCY),
    DISKS_OF_A_PAUSED_NODE(3, "windowsPause: {node: node3, paused: %s}", "true", "false", Blocks.DRAIN),
    LOST_DISK(3, "poolDisk: {node: node2, state: %s}", "lost", "healthy", Blocks.REBOOT, Cause.POOL_FAULT),
    DISK_LEFT_IN_MAINTENANCE(
            3, "poolDisk: {node: node2, state: %s}", "in-maintenance", "healthy", Blocks.DRAIN, Cause.POOL_FAULT),
    DISK_WARNING(3, "poolDisk: {node: node2, state: %s}", "warning", "healthy", Blocks.NOTHING, Cause.POOL_FAULT),
    POOL_WARNING(3, "pool: {state: %s}", "warning", "healthy", Blocks.NOTHING, Cause.POOL_FAULT),
    WITNESS_OF_TWO(2, "windowsWitness: {up: %s}", "false", "true", Blocks.REBOOT, Cause.NEEDED_WITNESS_FAILED),
    WITNESS_OF_THREE(3, "windowsWitness: {up: %s}", "false", "true", Blocks.NOTHING, Cause.WITNESS_FAILED),
    FORCED_QUORUM(
            3,
            "windowsForcedQuorum: {node: node2, on: %s}",
            "true",
            "false",
            Blocks.REBOOT,
            Cause.WINDOWS_QUORUM_FORCED),
    VOLUME_WITHOUT_ACCESS(3, "volume: {state: %s}", "no-access", "online", Blocks.REBOOT, Cause.VOLUME_WITHOUT_ACCESS),
    ROUTINE_JOB(3, "storageRepair: {for: %s, kind: routine}", "1h", "0s", Blocks.NOTHING),
    OFFLINE_DISK(3, "virtualDisk: {state: %s}", "offline", "healthy", Blocks.NOTHING),
    REDIRECTED_VOLUME(3, "volume: {state: %s}", "redirected", "online", Blocks.NOTHING),
    VOLUME_IN_BACKUP(3, "volumeBackup: {on: %s}", "true", "false", Blocks.NOTHING),
    FULL_VOLUME(3, "volumeSpace: {percentFull: %s}", "95", "50", Blocks.NOTHING, Cause.VOLUME_FULL),
    PARTITIONED_NETWORK(3, "windowsNetwork: {state: %s}", "partitioned", "up", Blocks.REBOOT, Cause.NETWORK_FAULT),
    NETWORK_DOWN(3, "windowsNetwork: {state: %s}", "down", "up", Blocks.REBOOT, Cause.NETWORK_FAULT),
    FAILED_INTERFACE(3, "windowsInterface: {node: node2, up: %s}", "false", "true", Blocks.REBOOT, Cause.NETWORK_FAULT),
    UNUSED_NETWORK_DOWN(3, "windowsNetwork: {state: %s, unused: true}", "down", "up", Blocks.NOTHING),
    FAILED_GROUP(3, "windowsGroup: {state: %s}", "failed", "online", Blocks.NOTHING, Cause.GROUP_FAILED),
    OFFLINE_GROUP(3, "windowsGroup: {state: %s}", "offline", "online", Blocks.NOTHING),
    PAUSED_NODE(3, "windowsPause: {node: node3, paused: %s}", "true", "false", Blocks.REBOOT),
    ISOLATED_NODE(3, "windowsIsolation: {node: node3, on: %s}", "true", "false", Blocks.REBOOT, Cause.WINDOWS_NODE_OUT),
    QUARANTINED_NODE(
            3, "windowsQuarantine: {node: node3, on: %s}", "true", "false", Blocks.REBOOT, Cause.WINDOWS_QUARANTINE),
    STORAGE_REFUSED(
            3,
            "windowsQuery: {signal: storage, answer: %s}",
            "refused",
            "complete",
            Blocks.REBOOT,
            Cause.SIGNAL_UNREADABLE),
    POOL_EMPTY(
            3, "windowsQuery: {signal: pool, answer: %s}", "empty", "complete", Blocks.REBOOT, Cause.SIGNAL_UNREADABLE),
    WITNESS_OF_TWO_REFUSED(
            2,
            "windowsQuery: {signal: witness, answer: %s}",
            "refused",
            "complete",
            Blocks.REBOOT,
            Cause.SIGNAL_UNREADABLE),
    NETWORKS_REFUSED(3, "windowsQuery: {signal: networks, answer: %s}", "refused", "complete", Blocks.NOTHING),
    STORAGE_REFUSED_ON_ONE_NODE(
            3, "windowsQuery: {signal: storage, node: node1, answer: %s}", "refused", "complete", Blocks.NOTHING);

    private final int hosts;
    private final String fault;
    private final String remedy;
    private final Blocks blocks;

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<Cause> causes;

    /** What blocks a drain also blocks a reboot. */
    enum Blocks {
        NOTHING,
        REBOOT,
        DRAIN
    }

    WindowsRule(int hosts, String step, String bad, String good, Blocks blocks, Cause... causes) {
        this.hosts = hosts;
        this.fault = step.replace("%s", bad);
        this.remedy = step.replace("%s", good);
        this.blocks = blocks;
        this.causes = Set.of(causes);
    }

    int hosts() {
        return hosts;
    }

    String fault() {
        return fault;
    }

    String remedy() {
        return remedy;
    }

    Blocks blocks() {
        return blocks;
    }

    /** Returns those of the status. */
    Set<Cause> causes() {
        return causes;
    }

    /** Returns how many minutes the status may take to show it. */
    int minutesToShow() {
        return causes.contains(Cause.SIGNAL_UNREADABLE) ? 13 : this == DISK_LEFT_IN_MAINTENANCE ? 8 : 3;
    }

    /** Returns whether an update meets it before its first turn. Disks in maintenance mode are expected during one. */
    boolean precedesUpdate() {
        return List.of(DISK_LEFT_IN_MAINTENANCE, UNANNOUNCED_REPAIR, DISKS_OF_A_PAUSED_NODE)
                .contains(this);
    }

    String storage() {
        return switch (this) {
            // With Storage Spaces Direct, a node that is out would also cost redundancy.
            case PAUSED_NODE, ISOLATED_NODE, QUARANTINED_NODE -> "san";
            case DISKS_OF_A_PAUSED_NODE -> "s2d-2022";
            default -> "s2d-2019";
        };
    }
}
