package io.drover.model.vm;

/** What Drover does for a VM, in ascending order: monitor only, migration only, highly available. */
public enum ProtectionLevel {
    /** Shown with its health, and never touched. */
    WATCHED,
    /** Drained, evacuated and balanced, but never paused for a lease and never restarted elsewhere. */
    MOVED,
    /** Also restarted elsewhere when its host fails. For that, it is paused when its host's lease ends. */
    PROTECTED;

    /** Returns the lower of the two. */
    public ProtectionLevel atMost(ProtectionLevel limit) {
        return compareTo(limit) <= 0 ? this : limit;
    }
}
