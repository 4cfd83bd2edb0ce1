package io.drover.model.settings;

/** Which VMs return to a node that is taken back into service. */
public enum FailbackMode {
    /** The VMs that the drain moved away return immediately. */
    IMMEDIATE,

    /** VMs return if their preferred owners rank the node above their current one. */
    POLICY,

    /** None. */
    NONE
}
