package io.drover.engine.agent;

/** The causes of a failed hypervisor call that a node handles differently. */
public enum FailureKind {
    /** Another host has one of the guest's disks open. This is not the VM's fault. */
    STORAGE_LOCKED,

    /** The call was not made because the node's lease had expired. */
    NO_LEASE,

    /** Anything else. */
    OTHER
}
