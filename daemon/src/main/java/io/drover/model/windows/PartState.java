package io.drover.model.windows;

import static io.drover.model.settings.Signal.GROUPS;
import static io.drover.model.settings.Signal.NETWORKS;
import static io.drover.model.settings.Signal.OWNERS;
import static io.drover.model.settings.Signal.POOL;
import static io.drover.model.settings.Signal.STORAGE;
import static io.drover.model.settings.Signal.VOLUMES;
import static io.drover.model.settings.Signal.WITNESS;

import io.drover.model.settings.Signal;

/** A part of a Windows failover cluster in one of its states. A state that is not listed here is unknown. */
public enum PartState implements WindowsState {
    /** Storage Spaces Direct from Windows Server 2022 on, where a drain should take the node's disks out until its resume. */
    SPACES_DIRECT(STORAGE, "storage", "enabled"),
    /** An earlier one, where the administrator puts a drained node's disks into storage maintenance mode. */
    SPACES_DIRECT_BEFORE_2022(STORAGE, "storage", "enabled, with manual maintenance mode"),
    VIRTUAL_DISK_HEALTHY(STORAGE, "virtual disk", "healthy"),
    /** A copy of its data is missing or stale. */
    VIRTUAL_DISK_DEGRADED(STORAGE, "virtual disk", "degraded"),
    /** Its health is "unhealthy", or "unknown" although nobody took it offline. */
    VIRTUAL_DISK_INACCESSIBLE(STORAGE, "virtual disk", "inaccessible"),
    /** An administrator has detached it. */
    VIRTUAL_DISK_OFFLINE(STORAGE, "virtual disk", "offline"),
    /** It takes space from its pool as it is written to. */
    VIRTUAL_DISK_THIN(STORAGE, "virtual disk", "thin"),
    /** The amounts are the bytes that it has processed, and those that it has to. */
    REPAIR_RUNNING(STORAGE, "repair", "running"),
    /** It is unfinished, but new or suspended. It has the same amounts. */
    REPAIR_WAITING(STORAGE, "repair", "waiting"),
    /** An unfinished job that is no repair, such as Optimize. */
    ROUTINE_JOB(STORAGE, "storage job", "running"),

    /** The amounts of a pool are the bytes allocated, and its size. */
    POOL_HEALTHY(POOL, "pool", "healthy"),
    POOL_WARNING(POOL, "pool", "warning"),
    POOL_READ_ONLY(POOL, "pool", "read-only"),
    /** It is unhealthy or out of contact, and not retired. Healthy and retired disks are not listed. */
    POOL_DISK_LOST(POOL, "pool disk", "lost"),
    POOL_DISK_IN_MAINTENANCE(POOL, "pool disk", "in maintenance"),
    POOL_DISK_WARNING(POOL, "pool disk", "warning"),
    /** Its size is what a repair may need of the pool. */
    POOL_DISK_LARGEST(POOL, "pool disk", "largest"),

    /** This and the next two name the nodes that are configured to vote. Exactly one of the three is observed. */
    WITNESS_ONLINE(WITNESS, "witness", "online"),
    WITNESS_NOT_ONLINE(WITNESS, "witness", "not online"),
    NO_WITNESS(WITNESS, "witness", "not configured"),
    /** The share of the witness, by its path. It names the node of the cluster that serves it. */
    WITNESS_ON_NODE(WITNESS, "witness share", "on a node"),
    /** The VM on the reading node that serves that share, by its name. */
    WITNESS_ON_VM(WITNESS, "witness share", "on a VM"),
    /** Windows does not say which server has that share. */
    WITNESS_SERVER_UNKNOWN(WITNESS, "witness share", "unknown"),
    QUORUM_FORCED(WITNESS, "quorum", "forced"),

    /** The amounts are the bytes in use, and its size. Its name is that of {@link WindowsCluster.Volume}. */
    VOLUME_SPACE(VOLUMES, "volume", "measured"),
    VOLUME_IN_BACKUP(VOLUMES, "volume", "in backup"),

    /** If the cluster uses it, it names the nodes whose interfaces in it are up. Release 0.8 names none. */
    NETWORK_UP(NETWORKS, "network", "up"),
    /** The cluster uses it, and it is down or unavailable. */
    NETWORK_DOWN(NETWORKS, "network", "down"),
    NETWORK_PARTITIONED(NETWORKS, "network", "partitioned"),
    /** The cluster does not use it, as with iSCSI, and it is not up. */
    UNUSED_NETWORK_DOWN(NETWORKS, "unused network", "not up"),
    /** It is not up, and its interfaces are the USB adapters by which hosts reach their BMCs. */
    NETWORK_OF_BMCS(NETWORKS, "network", "of the BMCs"),
    /** It is partitioned, and the reading agent has seen it up. */
    NETWORK_WAS_UP(NETWORKS, "network", "formerly up"),
    /** It is not up, in a network that is up and that the cluster uses. It names its node. Other interfaces are not listed. */
    INTERFACE_DOWN(NETWORKS, "interface", "not up"),

    /** A group names its owner. */
    GROUP_ONLINE(GROUPS, "group", "online"),
    /** It is offline, partly online or pending, which is normal. */
    GROUP_NOT_ONLINE(GROUPS, "group", "not online"),
    GROUP_FAILED(GROUPS, "group", "failed"),

    /**
     * A role that is a VM, by the name of its group. It names the nodes that all its resources may run on. The amount in
     * use is its guest's memory, which is 0 while it is off or saved.
     */
    ROLE_OWNERS(OWNERS, "role", "read");

    private final Signal signal;
    private final String part;
    private final String words;

    PartState(Signal signal, String part, String words) {
        this.signal = signal;
        this.part = part;
        this.words = words;
    }

    public Signal signal() {
        return signal;
    }

    /** Returns whether the storage has fewer copies of some data than it should. */
    public boolean lacksRedundancy() {
        return this == VIRTUAL_DISK_DEGRADED || this == REPAIR_RUNNING || this == REPAIR_WAITING;
    }

    /** Returns whether it only says more about a part that has another state too. A reading is whole without it. */
    public boolean isRemark() {
        return switch (this) {
            case VIRTUAL_DISK_THIN,
                    POOL_DISK_LARGEST,
                    WITNESS_ON_NODE,
                    WITNESS_ON_VM,
                    WITNESS_SERVER_UNKNOWN,
                    NETWORK_OF_BMCS,
                    NETWORK_WAS_UP -> true;
            default -> false;
        };
    }

    /** Returns whether a node that is paused or out causes this state by itself. */
    public boolean comesWithAbsentNode() {
        return switch (this) {
            case POOL_WARNING, POOL_DISK_LOST, POOL_DISK_IN_MAINTENANCE, POOL_DISK_WARNING, INTERFACE_DOWN -> true;
            default -> false;
        };
    }

    /** Returns the word for the kind of part, such as "virtual disk". Programs rely on it. */
    public String part() {
        return part;
    }

    /** Returns the words for the state, such as "degraded". Programs rely on them. */
    public String words() {
        return words;
    }
}
