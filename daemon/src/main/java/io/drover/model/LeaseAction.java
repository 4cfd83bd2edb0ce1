package io.drover.model;

/** What an agent did to a guest because of its lease. */
public enum LeaseAction {
    /** It stands still, its memory in place. */
    PAUSED,
    /** It executes again. */
    RESUMED,
    /** It was turned off. */
    TURNED_OFF
}
