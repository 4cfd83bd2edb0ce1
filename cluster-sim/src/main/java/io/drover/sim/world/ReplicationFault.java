package io.drover.sim.world;

/** What can be wrong with one VM's replication when a planned failover needs it. */
public enum ReplicationFault {
    /** The primary has stopped after an error, and a request to resume helps. */
    ERROR,
    /** The primary has stopped after an error that only a repair ends. */
    LASTING_ERROR,
    /** The primary's host accepts no replication from the replica's host. */
    REVERSAL_REFUSED,
    /** The job that sends the last changes never ends. */
    STALL,
    /** That job fails at its end. */
    PREPARATION_FAILS,
    /** The replica says only some seconds late that its last changes were those for a planned failover. */
    TYPE_LATE,
    /** The next reversal fails after it has made the old copy a replica. */
    REVERSAL_FAILS_HALFWAY
}
