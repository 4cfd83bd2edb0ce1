package io.drover.sim.hyperv.host;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What one copy of a VM knows about its replication, in WMI's numbers. Not thread-safe. */
final class Relationship {
    static final long PRIMARY = 1;
    static final long REPLICA = 2;
    static final long TEST_REPLICA = 3;

    static final long READY = 1;
    static final long AWAITING_INITIAL = 2;
    static final long REPLICATING = 3;
    static final long PREPARED = 4;
    static final long RECOVERED = 5;
    static final long COMMITTED = 6;
    static final long SUSPENDED = 7;
    static final long CRITICAL = 8;
    static final long RESYNC_REQUIRED = 9;
    static final long RESYNC_SUSPENDED = 11;

    // The types of a copy, and of a failover to it.
    static final long REGULAR = 1;
    static final long PLANNED = 3;

    long mode;
    long state;
    String primaryHost = "";
    String replicaHost = "";
    Instant lastArrival = VmObjects.NEVER;
    boolean isStalled;
    boolean isExtended;
    long lastType;
    long failedOverType;

    /** Whether a replica's last copy was that of a preparation, which its type may not show yet. A cancellation leaves it so. */
    boolean hasLastChanges;

    /** How many copies in a row a primary could not send. */
    int backlog;

    /** Both copies have the primary's settings, and so its thumbprint. */
    ReplicaServer.Connection connection = ReplicaServer.Connection.NONE;

    Duration interval = EmulatedReplication.INTERVAL;

    /** The ID of the replica of which this is a test copy; empty for other VMs. */
    String testOf = "";

    /** The switch that a replica's test copies are connected to; empty for none. */
    String testSwitch = "";

    /** The last job that a caller has begun. */
    Optional<Job> job = Optional.empty();

    /** How often the primary had booted at the failover. The last copy may be older than its last boot. */
    long primaryBoots;

    /** The InstanceIDs of the replicated disks. A disk that is added later is not among them. */
    List<String> includedDisks = List.of();

    boolean isFailedOver() {
        return mode == REPLICA && (state == RECOVERED || state == COMMITTED);
    }

    boolean isPrepared() {
        return mode == PRIMARY && state == PREPARED;
    }

    /** Returns whether replication is paused, has failed, or needs or is in a resynchronization. */
    boolean isInterrupted() {
        return state >= SUSPENDED && state <= RESYNC_SUSPENDED;
    }

    boolean isStandby() {
        return mode == REPLICA && (!isFailedOver() || isChanging());
    }

    boolean refusesStart() {
        return isStandby() || isPrepared() || isCancelling();
    }

    private boolean isCancelling() {
        return isChanging() && job.orElseThrow().jobType == PlannedFailoverMethods.JOB_CANCEL;
    }

    boolean isChanging() {
        return job.filter(last -> !last.isOver()).isPresent();
    }

    /** Returns the second relationship, which is disabled unless replication is extended. */
    Relationship extension() {
        Relationship second = new Relationship();
        second.state = isExtended ? REPLICATING : 0;
        return second;
    }

    /** Returns 0 for not applicable, 1 for OK, 2 for a warning and 3 for critical. */
    long health() {
        if (state == 0) {
            return 0;
        }
        if (state != REPLICATING && state != PREPARED) {
            return 3;
        }
        return backlog == 0 ? 1 : 2;
    }

    /** A primary that loses power while it runs also loses track of its unsent changes. */
    void crash() {
        if (mode == PRIMARY) {
            state = RESYNC_REQUIRED;
        }
    }
}
