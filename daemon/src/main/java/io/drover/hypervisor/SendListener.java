package io.drover.hypervisor;

import io.drover.model.operation.MoveProgress;
import java.time.Duration;

/** Receives events about a guest that is being sent. */
public interface SendListener {
    /** Reports progress, at most a few times a second. */
    void progress(MoveProgress progress);

    /** The guest has been paused for the last part. Its blackout has begun. */
    void paused();

    /**
     * The target has all of the guest's state, and the guest no longer runs here. With an atomic hand-over the first
     * part is only the hypervisor's claim, and is checked on the target before it is relied on.
     *
     * @param hypervisorTime the copy time measured by the hypervisor
     * @param bytes bytes sent
     */
    void departed(Duration hypervisorTime, long bytes);

    /**
     * The guest is still running here.
     *
     * @param cancelled whether the transfer was cancelled on request
     * @param reason why the guest could not be sent
     */
    void stayed(boolean cancelled, String reason);

    /**
     * The guest is still running here, because one of the hosts had no free migration slot.
     *
     * @param remedy the suggested fix
     */
    void foundNoSlot(String reason, String remedy);

    /** The guest's location is unknown, so both hosts must be checked. */
    void unclear(String reason);
}
