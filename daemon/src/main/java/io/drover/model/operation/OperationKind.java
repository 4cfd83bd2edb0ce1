package io.drover.model.operation;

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
    STOP
}
