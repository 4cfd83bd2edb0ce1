package io.drover.model.windows;

/** The state of a role in a Windows failover cluster. */
public enum RoleState implements WindowsState {
    /** Its VM runs. */
    ONLINE,
    /** Somebody has stopped or saved its VM. */
    OFFLINE,
    /** Windows could not start it or keep it running. */
    FAILED,
    /** Some of its resources are online. */
    PARTLY_ONLINE,
    /** It is starting, stopping or moving. */
    PENDING,
    /** The cluster does not say. */
    UNKNOWN;

    /** Returns whether Windows may be asked to live migrate the role. */
    public boolean isMovable() {
        return this == ONLINE || this == PARTLY_ONLINE;
    }

    /** Returns whether no guest runs or is about to. */
    public boolean isAtRest() {
        return this == OFFLINE || this == FAILED;
    }
}
