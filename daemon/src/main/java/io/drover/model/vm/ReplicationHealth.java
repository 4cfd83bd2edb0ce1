package io.drover.model.vm;

import io.drover.model.Labelled;

/** Drover's assessment of a VM's replication, from best to worst. */
public enum ReplicationHealth implements Labelled {
    /** Replication works. */
    OK,
    /** The replica is current, but a failover to it would need manual work or lack a disk. */
    WARNING,
    /** Drover cannot tell whether replication works. */
    UNKNOWN,
    /** The replica is not being kept current. */
    FAILING
}
