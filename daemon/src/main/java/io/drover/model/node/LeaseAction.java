package io.drover.model.node;

/** What an agent did to a guest because of its lease. */
public enum LeaseAction {
    /** The guest was paused, keeping its memory. */
    PAUSED,
    /** The guest was resumed. */
    RESUMED,
    /** The guest was turned off. */
    TURNED_OFF
}
