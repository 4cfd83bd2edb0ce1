package io.drover.model.vm;

import io.drover.model.Labelled;

/** The part that one copy of a VM plays in Hyper-V Replica. */
public enum ReplicationRole implements Labelled {
    /** The VM is not replicated. */
    NONE,
    /** The copy that sends its changes to a replica. */
    PRIMARY,
    /** A replica that receives changes, and cannot start. */
    STANDBY,
    /** A replica that has been failed over to. It can run, and replication has not been reversed. */
    PROMOTED,
    /** The temporary VM of a test failover. */
    TEST,
    /** The host did not report a role. */
    UNKNOWN;

    /** Returns whether the copy is known to be a replica of another VM, or a test of one. */
    public boolean isReplica() {
        return this == STANDBY || this == PROMOTED || this == TEST;
    }
}
