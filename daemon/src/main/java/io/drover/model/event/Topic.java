package io.drover.model.event;

import io.drover.model.Labelled;

/** What a reason is about. */
public enum Topic implements Labelled {
    /** A node's state. */
    NODE,

    /** A VM's state or owner. */
    VM,

    /** A drain or resume. */
    DRAIN,

    /** A move. */
    MIGRATION,

    /** The evacuation of an unhealthy node. */
    EVACUATION,

    /** Which node is the coordinator. */
    LEADERSHIP,

    /** Something an operator asked for. */
    OPERATION,

    /** A probe. */
    HEALTH,

    /** The proof that a node runs no VMs. */
    FENCING,

    /** Voters and leases. */
    QUORUM
}
