package io.drover.model.vm;

/** Actions that change a guest's run state. */
public enum GuestControl {
    /** Pauses the guest, keeping its memory. */
    PAUSE,
    /** Resumes the guest after a pause, a failed departure or an arrival. */
    RESUME,

    /** Resumes a guest that somebody else has paused. Refused if a failover has replaced its configuration meanwhile. */
    RESUME_IF_CURRENT,
    /** Writes the guest's memory to disk and stops it. */
    SAVE,
    /** Restores the guest after {@link #SAVE} and resumes it. */
    RESTORE,
    /** Deletes the saved state, which leaves the guest off. Refused for a guest in memory. It cannot be undone. */
    DISCARD_SAVED_STATE
}
