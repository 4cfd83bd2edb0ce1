package io.drover.model.vm;

import io.drover.model.NodeId;
import java.time.Instant;

/**
 * A replica or restored copy of a VM. It has the VM's identifier but its own files, so no file lock keeps the two from
 * running at once. Only the coordinator writes this.
 *
 * @param since when it entered its state, on the clock of the coordinator at that time
 */
public record OtherCopy(NodeId node, State state, Instant since) {
    /** What the copy means for its VM. */
    public enum State {
        /** It is not running. */
        IDLE,
        /** It has started, and the VM's host has yet to report whether the VM runs too. */
        UNDECIDED,
        /** It started while the VM was running, as a test restore does. */
        TEST,
        /** It has taken the VM's place. It may have newer data, even after it has stopped. */
        CONFLICTING,
        /** An operator has chosen another copy, and this one may still be running. */
        REJECTED,
        /** It was rejected, and has stopped. */
        OUTDATED
    }

    public boolean blocksStart() {
        return state == State.UNDECIDED || state == State.CONFLICTING;
    }

    public boolean isRejected() {
        return state == State.REJECTED || state == State.OUTDATED;
    }

    /** Returns the copy in the given state. Its time changes only if its state does. */
    public OtherCopy in(State next, Instant now) {
        return next == state ? this : new OtherCopy(node, next, now);
    }
}
