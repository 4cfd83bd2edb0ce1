package io.drover.engine.agent;

/** Who has saved a guest. A hypervisor does not say, so this follows from when the save was seen. */
enum Saver {
    /** The guest is not saved, or its record decides whether it stays so. */
    AS_RECORDED,
    /** The guard has, for the lease. It runs again, even if the coordinator took that for a person's wish. */
    GUARD,
    /** A person or another program has, and its record does not say so yet. */
    OTHERS
}
