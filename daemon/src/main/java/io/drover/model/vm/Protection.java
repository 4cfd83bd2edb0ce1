package io.drover.model.vm;

import io.drover.model.Labelled;

/** What would bring a VM back if its host died. Unlike its {@link ProtectionLevel}, this is not a setting. */
public enum Protection implements Labelled {
    /** Drover is meant to restart it on another host. */
    HIGHLY_AVAILABLE,
    /** It is a role, which its Windows cluster restarts. */
    WINDOWS,
    /** It is recoverable from a replica: an administrator can start that, and its latest writes are then lost. */
    REPLICA,
    /** Nothing restarts it on another host. */
    NONE
}
