package io.drover.engine.agent;

/** What must hold before an agent begins a {@link Duty}. */
public enum Precondition {
    /** Nothing: the duty is safe on a node that has lost its lease. */
    NONE,
    /** The node holds its lease. Whatever makes a guest run, or touches its definitions, needs that. */
    LEASE,
    /** A second read of the VM's record leads to the same duty. */
    SECOND_READ,
    /** The node holds its lease, and a second read leads to the same duty. */
    LEASE_AND_SECOND_READ;

    public boolean needsLease() {
        return this == LEASE || this == LEASE_AND_SECOND_READ;
    }

    boolean needsSecondRead() {
        return this == SECOND_READ || this == LEASE_AND_SECOND_READ;
    }
}
