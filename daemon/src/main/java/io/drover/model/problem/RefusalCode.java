package io.drover.model.problem;

import io.drover.model.Labelled;

/** Why a request was not carried out, where a program may want to go on differently. */
public enum RefusalCode implements Labelled {
    /** Only the kind of the error is known. */
    OTHER,

    /** The cluster has no node of that name. */
    NO_SUCH_NODE,

    /** The cluster has no VM of that name. */
    NO_SUCH_VM,

    /** The operation never existed, or ended too long ago. */
    NO_SUCH_OPERATION,

    /** The coordinator is too old to read the record. */
    UNREADABLE_RECORD,

    /** The cluster is stopped. */
    CLUSTER_STOPPED,

    /** Automatic failover is already enabled. */
    ALREADY_ARMED,

    /** The VM would take capacity that is kept for failures. */
    SPARE_ROOM,

    /** The start order would have a circular dependency. */
    START_ORDER_CIRCLE,

    /** The VM is to be added as off, but runs. */
    VM_RUNS,

    /** The node is not a configured voter. */
    NOT_A_VOTER,
    /** The VM that is to be added is in the cluster already. */
    VM_EXISTS,
    /** The request would no longer do what its confirmed preview showed. */
    PREVIEW_OUTDATED,

    /** The agent does not offer the call: it is too old, or the call needs TLS. */
    UNKNOWN_CALL,

    /** The cluster's certificates come from an external PKI, so it issues no certificates or join tokens. */
    EXTERNAL_PKI,

    /** The caller's certificate is revoked. */
    CERTIFICATE_REVOKED,

    /** The agent accepted no connection in time. */
    NO_CONNECTION
}
