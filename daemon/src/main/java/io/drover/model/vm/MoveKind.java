package io.drover.model.vm;

/** How a VM gets from one node to another. */
public enum MoveKind {
    /** The VM keeps running, with a blackout of milliseconds. */
    LIVE,

    /** Stopped on the source and started on the target. */
    RESTART,

    /** Saved on the source and restored on the target; restarted if saved guests cannot leave their host. */
    QUICK
}
