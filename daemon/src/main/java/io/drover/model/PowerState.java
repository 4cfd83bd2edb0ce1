package io.drover.model;

/** What a fencing device reports about a node's power. */
public enum PowerState {
    /** There is power, or it is just being switched: no proof of anything. */
    ON,
    /** The device says itself that there is none: a proof. */
    OFF,
    /** It does not answer, or not in words that mean anything: no proof of anything. */
    UNKNOWN
}
