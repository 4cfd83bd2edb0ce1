package io.drover.model.windows;

/** The state of a node in a Windows failover cluster. */
public enum WindowsNodeState implements WindowsState {
    /** It votes and takes roles. */
    UP,
    /** Its host is off, or its cluster service is not running. */
    DOWN,
    /** It is paused, and no drain was requested. */
    PAUSED,
    /** It is paused, and its roles are leaving. */
    DRAINING,
    /** It is paused, and its roles have left. */
    DRAINED,
    /** It is paused, and some roles could not leave. */
    DRAIN_FAILED,
    /** Its cluster service is starting. */
    JOINING,
    /** The other nodes have lost contact with it, and wait a few minutes before they take its roles. */
    ISOLATED,
    /** It has left too often, and may not join for a while. Windows migrates its roles away. */
    QUARANTINED,
    /** The cluster does not say. */
    UNKNOWN;

    /** Returns whether the node is not known to take part in its cluster. A paused node does. */
    public boolean isOut() {
        return this == DOWN || this == JOINING || this == ISOLATED || this == QUARANTINED || this == UNKNOWN;
    }

    /** Returns whether the node votes, but takes no roles. */
    public boolean isPaused() {
        return this != UP && !isOut();
    }
}
