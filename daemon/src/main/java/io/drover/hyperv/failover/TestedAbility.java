package io.drover.hyperv.failover;

/** What a failover test has shown of this host, with its present build and a share. */
public enum TestedAbility {
    /** VMs fail over to a copy of their configuration, and a stale registration is removed if it has nothing to merge. */
    UNTESTED,

    /** A failover or the removal of a stale registration has gone wrong, so VMs are imported in place. */
    FAILED,

    /** The host has taken a VM over, and has removed a stale registration. */
    PASSED,

    /** It has also removed a registration without files, and left the VM's checkpoints alone. */
    PASSED_WITH_CHECKPOINTS
}
