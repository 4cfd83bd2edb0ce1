package io.drover.model.update;

import io.drover.model.Finding;

/**
 * The kinds of {@link Finding} that a rolling update waits for. Each kind of wait gets the update's whole limit. A finding
 * that {@linkplain Finding#isLasting lasts} is not waited for: the host has tried, and failed.
 */
public enum UpdateWait {
    /** The coordinator does not answer, or its status does not show the update yet. */
    COORDINATOR,
    /** The cluster is stopped, or automatic failover is suspended. */
    ADMINISTRATOR,
    /** Earlier hosts are unproven, or an upgrade is awaited. */
    GATE,
    /** VMs need the host. */
    CAPACITY,
    /** The voters or the Windows cluster need the host. */
    QUORUM,
    /** Something about the Windows cluster is not known yet. */
    READING,
    /** The storage of the Windows cluster is not whole again after the last host. */
    REPAIR,
    /** The host is down, out of contact or shutting down. */
    HOST,
    /** The host's agent does not answer about a command. */
    AGENT,
    /** The host does not work again after the commands. */
    RETURN,
    /** The host's VMs are moving back. */
    FAILBACK;

    /** Creates a finding of this kind. The text is worded to follow "because". */
    public Finding<UpdateWait> because(String text) {
        return Finding.of(this, this == READING ? Finding.Effect.UNCHECKED : Finding.Effect.BLOCKS, text, "");
    }

    /** Creates the finding that a host has failed after its commands, so that waiting is of no use. */
    public static Finding<UpdateWait> hostFailed(String text) {
        return RETURN.because(text).lasting(true);
    }

    /** Returns whether an election or an agent's restart can cause this wait for a few seconds. */
    public boolean mayBeBrief() {
        return this != ADMINISTRATOR && this != CAPACITY;
    }
}
