package io.drover.engine.agent;

import io.drover.engine.migration.Recovery;
import java.time.Instant;

/** A write of a VM's record that is waiting for the answer with this id. */
sealed interface PendingWrite {
    long id();

    Instant begunAt();

    default Instant timesOutAt() {
        return begunAt().plus(Timeouts.RESPONSE);
    }

    /**
     * A write that a duty has requested.
     *
     * @param before the record that it replaces
     * @param what the message to report once it is stored; empty if already reported
     */
    record OfDuty(long id, Instant begunAt, SeenVm before, Duty.Store store, String what) implements PendingWrite {}

    /** A write that settles an interrupted migration. */
    record OfRecovery(long id, Instant begunAt, Recovery.Write write) implements PendingWrite {}
}
