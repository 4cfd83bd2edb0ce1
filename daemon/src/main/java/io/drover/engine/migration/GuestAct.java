package io.drover.engine.migration;

/** A hypervisor action that a session requests for the guest. At most one runs at a time, except for a cancel. */
public enum GuestAct {
    /** Start sending the guest. */
    SEND,
    /** Prepare to receive the guest. */
    RECEIVE,
    /** Resume the guest here. */
    RESUME,
    /** Destroy the local copy, which is not running and is no longer needed. */
    FORGET,
    /** Destroy the received copy. */
    DISCARD,
    /** Abort an orphaned transfer. */
    ABANDON,
    /** Turn off the guest here immediately. */
    TURN_OFF,
    /** Query the guest's state. */
    LOOK
}
