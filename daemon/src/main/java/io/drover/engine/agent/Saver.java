package io.drover.engine.agent;

/** Who has saved a guest. A hypervisor does not say, so this follows from when the save was seen. */
enum Saver {
    /** The guest is not saved, or its record decides whether it stays so. */
    AS_RECORDED,
    /** The agent or the guard has, for the lease. It runs again, even if its record has a person's earlier save. */
    LEASE,
    /** A person or another program has, and its record does not say so yet. */
    OTHERS
}
