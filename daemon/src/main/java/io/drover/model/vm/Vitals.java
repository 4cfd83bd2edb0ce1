package io.drover.model.vm;

/** Whether a guest that is in memory does its work. */
public enum Vitals {
    /** It has no heartbeat that could be asked, or is not meant to beat now. */
    UNKNOWN,

    /** It answers. */
    BEATING,

    /** It had a heartbeat, has stopped answering, and leaves its disks idle. */
    SILENT,

    /** It stands still because its disks fail. */
    STALLED,
    /** It has lost its heartbeat, and the host does not tell whether it still uses its disks. */
    DOUBTFUL;

    public boolean isAiling() {
        return this == SILENT || this == STALLED || this == DOUBTFUL;
    }
}
