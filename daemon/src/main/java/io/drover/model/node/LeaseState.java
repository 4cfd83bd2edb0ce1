package io.drover.model.node;

/** The state of a node's lease. */
public enum LeaseState {
    /** The node holds a lease and may run VMs. */
    HELD,

    /** The lease is about to expire: VMs are paused, and none is started or received. */
    ENDING,

    /** The node has no lease, so nothing may run. */
    NONE,

    /** The node has had no lease for so long that it saves its paused copies, and turns them off. */
    GIVEN_UP
}
