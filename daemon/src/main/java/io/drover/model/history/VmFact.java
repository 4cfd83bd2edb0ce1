package io.drover.model.history;

/** One thing that a {@link Shift} says about a VM. */
public sealed interface VmFact permits Lapse, GuestRun, DecidedFailover, LostGuest, VmFact.Membership {
    /** The VM has joined or left the cluster. */
    enum Membership implements VmFact {
        ADDED,
        REMOVED
    }
}
