package io.drover.model.problem;

import io.drover.model.Labelled;

/** Why a VM waits or ails, or why a problem exists. */
public enum Cause implements Labelled {
    /** There is no cause to name beyond the state or the kind of problem. */
    NONE,

    /** Somebody has asked for it. */
    REQUESTED,

    /** The cluster database was lost or is outdated. */
    SAFE_MODE,

    /** Automatic failover is suspended. */
    DISARMED,

    /** Too few voters are in contact. */
    NO_QUORUM,

    /** ZooKeeper does not answer. */
    NO_ZOOKEEPER,

    /** A host shuts down in order or reboots for its update, and another takes over its part. */
    HANDOVER,

    /** The host is fenced, so it runs no highly available VM. */
    HOST_DOWN,

    /** The host's lease has expired, but the host may still be running its VMs. */
    HOST_MAY_BE_RUNNING,

    /** The host is isolated, and is not fenced yet. */
    HOST_OUT_OF_CONTACT,

    /** The host is being fenced. */
    FENCING,

    /** The VM stays with a host that is drained or restarting, or cannot take it now. */
    HOST_OUT_OF_SERVICE,

    /** The host gets no lease. */
    NO_LEASE,

    /** The host has a hardware fault that nobody has cleared. */
    HARDWARE_FAULT,

    /** The host fails a health check. */
    FAILING_PROBE,

    /** The host's agent takes no VMs. */
    DECLINES_VMS,

    /** The VM or host has failed too often. */
    REPEATED_FAILURES,

    /** No host has the capacity, or whatever else the VM needs. */
    NO_CAPACITY,

    /** None of the VM's possible owners takes VMs. */
    NO_POSSIBLE_OWNER,

    /** The host is starting as many VMs as it may. */
    NO_SLOT,

    /** Another VM has to start first. */
    DEPENDENCY,

    /** The VM's own automatic start delay has not passed since its host's boot. */
    START_DELAY,

    /** The VM's settings leave its start to a person. */
    MANUAL_START,

    /** The cluster does not know yet whether the VM runs somewhere. */
    WHEREABOUTS_UNKNOWN,

    /** The VM's host waits for something, such as its storage or a backup. */
    HELD_UP,

    /** The VM was changed in the hypervisor, outside Drover. */
    OUTSIDE_ACT,

    /** No host has the VM. */
    MISSING,

    /** A replica or restored copy has taken the VM's place. */
    CONFLICTING_COPY,
    /** The VM's host has failed. An administrator must bring that host back, or fail the VM over to its replica. */
    DECISION_NEEDED,
    /** A failover to replicas is under way. */
    REPLICA_FAILOVER,
    /** The VM is off for a planned failover, or for its cancellation. */
    PLANNED_FAILOVER,

    /** The VM may have failed over to its replica while its host was off, and the replica's host is silent. */
    POSSIBLE_OLD_COPY,
    /** The guest does not answer. */
    NO_HEARTBEAT,

    /** The guest is Paused-Critical, or its disks hang. */
    DISKS_STALLED,

    /** The guest's start has not completed. */
    SLOW_START,

    /** A host has failed in a rolling update, or the rolling update has stopped early. */
    UPDATE_FAILED,

    /** A host has its update, and still needs the reboot that completes it. */
    REBOOT_PENDING,

    /** A host's turn in a rolling update has ended early, although its update command has not failed. */
    TURN_UNFINISHED,

    /** A failover is still starting VMs. */
    IN_PROGRESS,

    /** A Windows cluster has yet to fail roles over, which can take four minutes. */
    WINDOWS_FAILOVER,

    /** A node takes no part in its Windows cluster. */
    WINDOWS_NODE_OUT,

    /** Windows keeps a node out of its cluster, because it has left too often. */
    WINDOWS_QUARANTINE,

    /** The Windows cluster does not answer, and has stopped its roles, as it does without quorum. */
    WINDOWS_STOPPED,

    /** A node of a Windows cluster has no agent, so Drover neither watches nor updates it. */
    NO_AGENT,

    /** Windows could not start a role, or keep it running. */
    ROLE_FAILED,

    /** A Cluster Shared Volume cannot be read or written. */
    VOLUME_WITHOUT_ACCESS,

    /** A virtual disk of Storage Spaces Direct is inaccessible, or its pool is read-only. */
    STORAGE_INACCESSIBLE,
    /** Storage Spaces Direct lacks a copy of some data. */
    NO_REDUNDANCY,
    /** A pool or its disks are not healthy, or were left in maintenance mode. */
    POOL_FAULT,
    /** A pool with thin virtual disks is over 90 % allocated, or has less than the size of one disk left. */
    POOL_FULL,
    /** The witness of a Windows cluster is not online, and only two nodes vote. */
    NEEDED_WITNESS_FAILED,
    /** The witness of a Windows cluster is not online, and more nodes vote. */
    WITNESS_FAILED,
    /** A Windows cluster of two nodes has no witness. */
    NO_WITNESS,
    /** A node or a VM of a Windows cluster serves that cluster's file share witness. */
    WITNESS_INSIDE,
    /** A Windows cluster runs with forced quorum. */
    WINDOWS_QUORUM_FORCED,
    /** A Cluster Shared Volume is over 90 % full. */
    VOLUME_FULL,
    /** A network of a Windows cluster, or an interface in it, is not up. */
    NETWORK_FAULT,
    /** A group of a Windows cluster that is no VM has failed. */
    GROUP_FAILED,
    /** The storage of a Windows cluster, or the witness of two nodes, has been unreadable for ten minutes. */
    SIGNAL_UNREADABLE,
    /** The list of problems is cut short here. */
    TOO_MANY;

    /** Whether the outcome of a failover is still to come. */
    public boolean isInProgress() {
        return this == IN_PROGRESS || this == REPLICA_FAILOVER || this == WINDOWS_FAILOVER;
    }
}
