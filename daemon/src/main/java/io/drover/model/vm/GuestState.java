package io.drover.model.vm;

/** A guest's state as reported by a node's hypervisor. */
public enum GuestState {
    /** Running. */
    RUNNING,

    /** Paused; runs again when resumed. */
    PAUSED,

    /** Defined, no process. */
    OFF,

    /** Its memory is on disk. */
    SAVED,

    /** Still receiving its state from another node. */
    INCOMING,

    /** Fully received and waiting for permission to run. */
    ARRIVED,

    /** Sent to another node; runs here again only if resumed. */
    DEPARTED;

    /** Returns whether memory that the guest could continue from is on this node or arriving. */
    public boolean isHere() {
        return this == RUNNING || this == PAUSED || this == INCOMING || this == ARRIVED || this == DEPARTED;
    }

    /** Returns whether the guest takes memory on this node, or may. */
    public boolean isInMemory() {
        return this != OFF && this != SAVED;
    }

    /** Returns whether the guest is running now. */
    public boolean isExecuting() {
        return this == RUNNING;
    }
}
