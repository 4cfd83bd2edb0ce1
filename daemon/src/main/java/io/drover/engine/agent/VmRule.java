package io.drover.engine.agent;

/**
 * One reason for a node to act on a VM. All rules observe, and then they are asked in order until one gives a final answer. Both
 * happen only while the record and the guest's state are current, and no call or write is under way.
 */
interface VmRule {
    /** Updates what the rule remembers of the VM. */
    default void observe(TrackedVm vm, SeenVm seen) {}

    /** Changes nothing, so asking again gives the same answer. */
    Answer decide(TrackedVm vm, SeenVm seen);
}
