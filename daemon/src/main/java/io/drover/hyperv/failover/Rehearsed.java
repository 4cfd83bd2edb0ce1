package io.drover.hyperv.failover;

/** What a rehearsal has shown of this host, with its present build and a share. */
public enum Rehearsed {
    /** There has been none. VMs are taken over, and a registration is removed if it has nothing to merge. */
    NEVER,

    /** A failover or a retirement has gone wrong, so VMs are imported in place. */
    FAILED,

    /** Both have worked. */
    TAKEOVERS,

    /** The host has also removed a registration without files, and left its checkpoints alone. */
    CHECKPOINTS
}
