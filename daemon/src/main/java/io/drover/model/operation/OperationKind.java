package io.drover.model.operation;

import java.util.Locale;

/** The kinds of operation that an operator or the cluster can request. */
public enum OperationKind {
    /** Pause a node and empty it. */
    DRAIN,

    /** Return a node to service and move VMs back to it. */
    RESUME,

    /** Empty a node as far as the others can hold its VMs, without pausing it. */
    EVACUATE,

    /** Move one VM. */
    MIGRATE,

    /** Start one VM. */
    START,

    /** Stop one VM. */
    STOP,
    /** Fail VMs over to their replicas, and start those. */
    REPLICA_FAILOVER,
    /** Start test copies of replicas. The VMs themselves are not involved. */
    REPLICA_TEST;

    public boolean isOfReplicas() {
        return this == REPLICA_FAILOVER || this == REPLICA_TEST;
    }

    /** Returns the kind's name in a sentence. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
