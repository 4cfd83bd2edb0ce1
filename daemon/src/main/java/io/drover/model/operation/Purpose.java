package io.drover.model.operation;

/** What an operation is for. See also {@link Operation#isAutomatic}. */
public enum Purpose {
    /** A person or a script asked for it. */
    REQUEST,
    /** Empties a node whose host is shutting down. */
    HOST_SHUTDOWN,
    /** Brings VMs back to a host that has started again. */
    HOST_RETURN,
    /** Empties a node that is unhealthy, isolated or quarantined, or takes a VM off one that has lost its storage. */
    FAILING_HOST,
    /** Shuts a VM down to make room for one of a higher priority. */
    PREEMPTION,
    /** Moves VMs to obey a rule, to fail back, to make room, or to even out memory use. */
    PLACEMENT,
    /** Keeps all VMs off, on request, until the hosts have restarted. */
    CLUSTER_STOP,
    /** Drains a node for a rolling update. */
    ROLLING_UPDATE
}
