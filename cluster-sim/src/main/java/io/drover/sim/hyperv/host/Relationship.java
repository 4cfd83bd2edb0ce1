package io.drover.sim.hyperv.host;

import java.time.Instant;
import java.util.List;

/** What one copy of a VM knows about its replication, in WMI's numbers. Not thread-safe. */
final class Relationship {
    static final long PRIMARY = 1;
    static final long REPLICA = 2;
    static final long TEST_REPLICA = 3;

    static final long REPLICATING = 3;
    static final long RECOVERED = 5;
    static final long COMMITTED = 6;
    static final long CRITICAL = 8;
    static final long RESYNC_REQUIRED = 9;

    long mode;
    long state;
    String primaryHost = "";
    String replicaHost = "";
    Instant lastArrival = VmObjects.NEVER;
    boolean isStalled;

    /** How often the primary had booted at the failover. Real disks would have carried this count over. */
    long primaryBoots;

    /** The InstanceIDs of the replicated disks. A disk that is added later is not among them. */
    List<String> includedDisks = List.of();

    boolean isFailedOver() {
        return mode == REPLICA && (state == RECOVERED || state == COMMITTED);
    }

    boolean refusesStart() {
        return mode == REPLICA && !isFailedOver();
    }

    /** Returns 0 for not applicable, 1 for OK and 3 for critical. */
    long health() {
        if (state == 0) {
            return 0;
        }
        return state == REPLICATING ? 1 : 3;
    }

    /** A primary that loses power while it runs also loses track of its unsent changes. */
    void crash() {
        if (mode == PRIMARY) {
            state = RESYNC_REQUIRED;
        }
    }
}
