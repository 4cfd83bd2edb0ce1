package io.drover.model.vm;

/** A node's role for a VM. */
public enum AssignmentRole {
    /** The only node that may run the VM. */
    OWNER,

    /** The node sends the VM. */
    SOURCE,

    /** The node receives the VM. */
    TARGET
}
