package io.drover.model.windows;

/** The state of a Cluster Shared Volume. */
public enum VolumeState implements WindowsState {
    /** Nothing is wrong. */
    ONLINE,
    /** Nodes reach it through another node, which is normal for some kinds of storage. */
    REDIRECTED,
    /** It cannot be read or written. */
    NO_ACCESS,
    /** An administrator has put it into maintenance mode. */
    IN_MAINTENANCE,
    /** The cluster does not say. */
    UNKNOWN;

    /** Returns whether VMs are known to be able to use a volume in this state. */
    public boolean isUsable() {
        return this == ONLINE || this == REDIRECTED;
    }
}
