package io.drover.hyperv.testfailover;

/** What a host does with a scratch VM. Agents send each other these names, so they never change. */
public enum ScratchAct {
    /** Defines it. Takes the guardian of its TPM, if any, and answers with what it lacks. */
    CREATE,
    START,
    /** Pauses it, as at the end of a lease. */
    PAUSE,
    RESUME,
    /** Pauses and saves it, as a host without a lease does. */
    SAVE,
    TURN_OFF,
    CHECKPOINT,
    /** Gives it branching checkpoints, a backup's checkpoint and a suspended merge. It must be off. */
    BRANCH,
    /** Deletes its checkpoints, and waits until their disks are merged. */
    MERGE,
    /** Applies each of its lasting checkpoints. It must be off. */
    APPLY,
    /** Prepares for its live migration, and answers with the endpoint. */
    RECEIVE,
    /** Migrates it live. Takes the endpoint. */
    SEND,
    /** Waits until it runs after a live migration. */
    ARRIVE,
    /** Tries a failover while it runs on the other host, and fails unless that has to wait. */
    TAKE_OVER_TOO_EARLY,
    /** Has the file server close a handle on a scratch file beside it. It must run on this host. */
    CLOSE_HANDLE,
    /** Copies its definition and starts it. */
    TAKE_OVER,
    /** Removes the registration of an earlier definition. */
    RETIRE,
    /** Removes it as a person would, without looking at its checkpoints. */
    DESTROY,
    /** Stops the service vmms, unless another VM is in memory. */
    STOP_SERVICE,
    START_SERVICE,
    /** Starts it from its saved state. */
    RESTORE,
    /** The first part of {@link #TAKE_OVER}: copies its definition. */
    COPY,
    /** After {@link #COPY}: renames the original files, and marks the copy as started, as another host would. */
    SUPERSEDE,
    /** The last part of {@link #TAKE_OVER}: imports the copy and starts it. */
    IMPORT,
    /** Defines it on the host's own disks, without a TPM or a reference point. */
    CREATE_PLAIN,
    /** Enables its replication. Takes a {@link ReplicaEndpoint}, and answers with the connection. */
    REPLICATE,
    /** Waits until this host's copy is a primary that replicates. */
    AWAIT_PRIMARY,
    /** Waits until this host's copy is a replica that receives changes. */
    AWAIT_REPLICA,
    /** Tests that the primary's host would accept replication from this one. */
    TEST_REVERSE_CONNECTION,
    /** Sends the last changes of a primary that is off. */
    PREPARE_FAILOVER,
    CANCEL_FAILOVER,
    /** Fails over to the replica, once that shows that the last changes have arrived. */
    FAIL_OVER,
    /** Reverses replication after {@link #FAIL_OVER}. */
    REVERSE
}
