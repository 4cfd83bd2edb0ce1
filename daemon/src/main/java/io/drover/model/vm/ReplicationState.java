package io.drover.model.vm;

import io.drover.model.Labelled;

/** The state of a Hyper-V Replica relationship. */
public enum ReplicationState implements Labelled {
    /** The initial replication has not started. */
    INITIAL_PENDING,
    /** The initial replication has not finished. */
    INITIAL_IN_PROGRESS,
    /** Changes are due to be sent at every interval. */
    REPLICATING,
    /** The last changes were sent for a planned failover. */
    PREPARED_FOR_FAILOVER,
    /** The VM has been failed over to the replica. */
    FAILED_OVER,
    /** Replication is paused. */
    SUSPENDED,
    /** Replication has stopped after an error. */
    ERROR,
    /** Replication waits for a resynchronization. */
    RESYNC_REQUIRED,
    /** A resynchronization is running. */
    RESYNCHRONIZING,
    /** A resynchronization is paused. */
    RESYNC_SUSPENDED,
    /** A failover, failback, test or disk update is in progress. */
    IN_TRANSITION,
    /** The state could not be read. */
    UNKNOWN;

    /** Returns whether a replica in this state receives nothing, but Hyper-V can resume it and fail over to it. */
    public boolean isInterrupted() {
        return this == SUSPENDED || this == RESYNCHRONIZING;
    }
}
