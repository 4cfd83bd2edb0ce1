package io.drover.model.node;

/** The progress of a node's last drain. */
public enum DrainStatus {
    /** No drain since the node was last resumed. */
    NOT_INITIATED,

    /** VMs are leaving. */
    IN_PROGRESS,

    /** The node owns nothing. */
    COMPLETED,

    /** Some VMs remain; the operation says which and why. */
    FAILED
}
