package io.drover.model.report;

/** What a host finds when it looks at a disk's file. An error that proves nothing is neither a yes nor a no. */
public enum DiskAccess {
    /** The look has failed for another reason, or has not been made yet. */
    UNKNOWN,
    /** The host can open the file. */
    READ,
    /** The file is there, and its server keeps it open for another host. */
    IN_USE,
    /** The file is not there or cannot be read, or the way to it is gone. */
    MISSING,
    /** There is no answer in time. */
    HUNG,
    /** The agent may not look. The host's own account may have the rights that the agent's lacks. */
    DENIED;

    public boolean isReached() {
        return this == READ || this == IN_USE;
    }

    public boolean isLost() {
        return this == MISSING || this == HUNG;
    }
}
