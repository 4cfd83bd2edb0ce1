package io.drover.model;

/** Whether a guest that is in memory does its work. */
public enum Vitals {
    /** It has no heartbeat that could be asked, or is not meant to beat now. */
    UNKNOWN,

    /** It answers. */
    BEATING,

    /** It had a heartbeat, and has stopped answering. */
    SILENT,

    /** It stands still because its disks fail. */
    STALLED;

    public boolean isAiling() {
        return this == SILENT || this == STALLED;
    }
}
