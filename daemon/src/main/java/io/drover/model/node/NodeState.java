package io.drover.model.node;

/** The coordinator's view of a node. */
public enum NodeState {
    /** Has a session but has not reported yet. */
    JOINING,

    /** Works and may be given VMs. */
    UP,

    /** Works but gets no new VMs. */
    PAUSED,

    /** Out of contact; its VMs are left alone and count as unmonitored. */
    ISOLATED,

    /** Was flapping; may not own VMs for a while. */
    QUARANTINED,

    /** Proven to run no VMs. */
    DOWN
}
