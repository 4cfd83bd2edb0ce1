package io.drover.model.node;

/** The result of a probe, or a node's worst probe result. Later constants are worse. */
public enum HealthLevel {
    /** Nothing is wrong. */
    HEALTHY,

    /** Place nothing here if it can be avoided. */
    WARNING,

    /** Evacuate by live migration. */
    CRITICAL,

    /** The node cannot run VMs: restart them elsewhere. */
    FATAL;

    /** Returns this level, capped at the given one. */
    public HealthLevel atMost(HealthLevel worst) {
        return compareTo(worst) <= 0 ? this : worst;
    }

    /** The worse of the two. */
    public HealthLevel worse(HealthLevel other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
