package io.drover.sim.hyperv.host;

/** Something that a VM can be given beyond a disk and a network adapter. */
public enum Fitting {
    DYNAMIC_MEMORY,
    /** The automatic stop action that reserves no room for the memory in the .vmrs. */
    STOP_ACTION_SHUT_DOWN,
    /** Its key protector names the guardian of the host on which it is made. */
    TPM,
    /** The guest sees only the features that all processors of its host's maker have. */
    PROCESSOR_COMPATIBILITY,
    /** A physical disk that only its host has. */
    PASS_THROUGH_DISK,
    /** A pass-through disk on a LUN that all hosts see. The disk joins the group of the VM's role. */
    PASS_THROUGH_LUN,
    /** A PCI Express device of its host. */
    DDA,
    GPU_PARTITION,
    FIBRE_CHANNEL,
    /** A VHD set beside the VM's folder, which other VMs there have too. */
    SHARED_DISK
}
