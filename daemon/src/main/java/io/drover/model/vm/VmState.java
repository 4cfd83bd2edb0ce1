package io.drover.model.vm;

/** A VM's state as shown to users. */
public enum VmState {
    /** Running. */
    RUNNING,

    /** Not running, either as desired or because it is waiting for something. */
    OFF,

    /** Its memory is on disk. */
    SAVED,

    /** Paused, keeping its memory. */
    PAUSED,

    /** Its owner is starting it. */
    STARTING,

    /** Its owner is stopping it. */
    STOPPING,

    /** It is on its way to another node. */
    MIGRATING,

    /** It could not be started, kept running or stopped. Drover tries again later. */
    FAILED,

    /** Its node is out of contact or has no agent, so whether it is running is unknown. */
    UNMONITORED
}
