package io.drover.node.guests;

import io.drover.model.node.LeaseState;
import io.drover.node.port.Permit;
import java.util.function.Supplier;

/**
 * Issues permits to run guests. A permit is valid while this incarnation has held its lease continuously since it was
 * issued. Runs on the node's loop, but any thread may check a permit.
 */
final class LeasePermits {
    private final Supplier<LeaseState> lease;

    /** Counts lease losses. Decisions made before the latest loss are not carried out. */
    private volatile int losses;

    private volatile boolean isClosed;

    /**
     * Creates the issuer for one incarnation.
     *
     * @param lease supplies that incarnation's current lease state; called from any thread
     */
    LeasePermits(Supplier<LeaseState> lease) {
        this.lease = lease;
    }

    boolean isLeaseHeld() {
        return lease.get() == LeaseState.HELD;
    }

    Permit issue() {
        int lossesThen = losses;
        return () -> !isClosed && losses == lossesThen && isLeaseHeld();
    }

    /** Records a change of lease state. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // written by one loop only
    void leaseIs(LeaseState state) {
        if (state != LeaseState.HELD) {
            losses++;
        }
    }

    /** Invalidates all permits when the incarnation ends. */
    void close() {
        isClosed = true;
    }
}
