package io.drover.model.windows;

/** How a drain by Windows moves a role that runs, from the mildest way to the harshest. */
public enum DrainMove implements WindowsState {
    /** The guest keeps running. */
    LIVE,
    /** The guest is saved, and restored on the other node. Windows calls this a quick migration. */
    SAVE,
    /** The guest is shut down, and boots on the other node. */
    SHUT_DOWN,
    /** The guest loses its power, and boots on the other node. */
    TURN_OFF,
    /** The settings that decide were not read. */
    UNKNOWN
}
