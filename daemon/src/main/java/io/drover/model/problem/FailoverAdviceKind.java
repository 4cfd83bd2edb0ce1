package io.drover.model.problem;

import io.drover.model.Labelled;

/** A cause of slow failovers, or of an incomplete estimate. */
public enum FailoverAdviceKind implements Labelled {
    /** The setting `failover.closeHandles` is off. */
    CLOSE_HANDLES_OFF,

    /** Strict fencing closes no handles until a power-off is confirmed. */
    STRICT_FENCING,
    /** No voter's probes reach a host, so its handles are not closed until a power-off is confirmed. */
    PROBES_BLOCKED,
    /** The agents' account may not close handles on a file server. */
    CLOSE_HANDLES_DENIED,
    /** An agent that does not run on Windows has no account for a file server. */
    NO_SMB_ACCOUNT,
    /** A file server does not support closing handles. */
    CLOSE_HANDLES_UNSUPPORTED,
    /** A host has not found out whether it may close handles on a file server. */
    NOT_CHECKED,
    /** A VM shares a disk with another, so its handles are not closed. */
    SHARED_DISK,
    /** Windows releases the handles on a Cluster Shared Volume. */
    CLUSTER_VOLUME,
    /** The failover waits for the TCP timeouts of a Samba server. */
    SAMBA_TIMEOUT,
    /** The failover of a QEMU guest waits for the storage to release locks. */
    LOCK_TIMEOUT,
    /** A VM has configuration version 5.0, which a failover imports in place. */
    OLD_CONFIGURATION,
    /** A share has too little free space to copy the state files of one host's VMs. */
    FREE_SPACE,
    /** VMs wait long for their turn to start. */
    START_LIMIT,
    /** A host has no working fencing device. */
    FENCING_DEVICE
}
