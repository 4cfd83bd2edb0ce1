package io.drover.model.node;

/** What a fencing device reports about a node's power. */
public enum PowerState {
    /** Power is on or being switched. This proves nothing. */
    ON,
    /** The device itself reports that power is off. This counts as proof. */
    OFF,
    /** The device gave no usable response. This proves nothing. */
    UNKNOWN
}
