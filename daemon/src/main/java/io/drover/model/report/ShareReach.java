package io.drover.model.report;

import io.drover.model.vm.Shares;
import java.time.Duration;

/**
 * How a host reaches one of the {@link Shares}.
 *
 * @param time the fastest of the last few reads; zero unless it is reached
 */
public record ShareReach(State state, Duration time) {
    public static final ShareReach UNKNOWN = new ShareReach(State.UNKNOWN, Duration.ZERO);
    public static final ShareReach MISSING = new ShareReach(State.MISSING, Duration.ZERO);
    public static final ShareReach DENIED = new ShareReach(State.DENIED, Duration.ZERO);
    public static final ShareReach HUNG = new ShareReach(State.HUNG, Duration.ZERO);

    /** What the host has found. */
    public enum State {
        /** It has not been checked yet, or the checks fail in a way that proves nothing. */
        UNKNOWN,
        REACHED,
        /** Its disks are not there, or cannot be read. A guest that has them open may not notice. */
        MISSING,
        /** It does not answer. */
        HUNG,
        /** The agent may not look at its disks, so nothing is known. */
        DENIED
    }

    public static ShareReach reachedIn(Duration time) {
        return new ShareReach(State.REACHED, time);
    }

    public boolean isReached() {
        return state == State.REACHED;
    }

    public boolean isLost() {
        return state == State.MISSING || state == State.HUNG;
    }
}
