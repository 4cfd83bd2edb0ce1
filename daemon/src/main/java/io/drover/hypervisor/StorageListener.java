package io.drover.hypervisor;

import io.drover.model.operation.MoveProgress;

/** Receives a storage move's progress and, exactly once, its outcome. Called on an adapter thread. */
public interface StorageListener {
    /** Reports progress, at most a few times a second. */
    void progress(MoveProgress progress);

    /** All files are where the plan puts them. */
    void moved();

    /**
     * The files have not moved.
     *
     * @param cancelled whether the move was cancelled on request
     * @param reason why they could not be moved
     * @param remedy the suggested fix; empty if none is known
     */
    void stayed(boolean cancelled, String reason, String remedy);

    /**
     * The files have not moved, because the host had no free slot for that.
     *
     * @param remedy the suggested fix
     */
    void foundNoSlot(String reason, String remedy);

    /** The move may be partial or its outcome is unknown, so the host must be checked. */
    void unclear(String reason);
}
