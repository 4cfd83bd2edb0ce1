package io.drover.model.vm;

import io.drover.model.Labelled;

/** What can be wrong with a VM's replication. */
public enum ReplicationFindingKind implements Labelled {
    /** No changes are sent in the current state. */
    NOT_REPLICATING(ReplicationHealth.FAILING),
    /** The VM was failed over to its replica, and replication was not reversed. */
    NOT_REVERSED(ReplicationHealth.FAILING),
    /** The last copy of a running VM is older than both three intervals and five minutes. */
    OVERDUE(ReplicationHealth.FAILING),
    /** The VM's host cannot read the state or the time of the last copy. */
    UNREADABLE(ReplicationHealth.UNKNOWN),
    /** The VM's host is unresponsive, or reports no replication although a replica exists. */
    UNREPORTED(ReplicationHealth.UNKNOWN),
    /** Hyper-V is changing the relationship. */
    IN_TRANSITION(ReplicationHealth.WARNING),
    /** The replica has a test failover that somebody has to stop before a real one. */
    TEST_FAILOVER(ReplicationHealth.WARNING),
    /** A disk is not replicated. */
    DISK_EXCLUDED(ReplicationHealth.WARNING),
    /** A disk was resized on one side only. */
    DISK_SIZES_DIFFER(ReplicationHealth.WARNING),
    /** The replica would start with other memory or another number of processors than its primary. */
    SETTINGS_DIFFER(ReplicationHealth.WARNING),
    /** The replica is not connected to a switch that exists. */
    NO_SWITCH(ReplicationHealth.WARNING),
    /** The replica's host has too little free memory. */
    NO_MEMORY(ReplicationHealth.WARNING),
    /** The replica's host lacks the TPM key, configuration version or hardware. */
    UNMET_NEED(ReplicationHealth.WARNING),
    /** The primary's host is not enabled as a Replica server. */
    NOT_REVERSIBLE(ReplicationHealth.WARNING);

    private final ReplicationHealth health;

    ReplicationFindingKind(ReplicationHealth health) {
        this.health = health;
    }

    /** Returns the best health that a VM with this finding can have. */
    public ReplicationHealth health() {
        return health;
    }
}
