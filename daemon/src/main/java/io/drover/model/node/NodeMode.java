package io.drover.model.node;

/** The mode an operator has requested for a node. */
public enum NodeMode {
    /** In service. */
    ACTIVE,

    /** Gets no new VMs until resumed. */
    PAUSED,

    /** Its host is shutting down. It gets no new VMs and returns to service when it rejoins. */
    LEAVING
}
