package io.drover.engine.agent;

import java.util.EnumSet;
import java.util.Set;

/** Whether a migration's session has the guest. While it does, no duty touches the guest. */
final class SessionClaim {
    enum State implements CheckedState<State> {
        /** It has no session. */
        NONE,
        /** A session sends or receives it. */
        OPEN,
        /** The session is taking back a guest that it may have left paused, whether or not a poll has shown that. */
        TAKING_BACK,
        /** A session that began before this incarnation is taking it back. That only keeps the hold mark. */
        UNANNOUNCED;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(OPEN, UNANNOUNCED);
                case OPEN -> EnumSet.of(NONE, TAKING_BACK);
                case TAKING_BACK -> EnumSet.of(NONE);
                case UNANNOUNCED -> EnumSet.of(NONE, TAKING_BACK);
            };
        }
    }

    private State state = State.NONE;

    State state() {
        return state;
    }

    void began() {
        state = state.to(keepsMark() ? State.TAKING_BACK : State.OPEN);
    }

    void takesBack() {
        state = state.to(isOpen() ? State.TAKING_BACK : State.UNANNOUNCED);
    }

    void ended() {
        state = state.to(State.NONE);
    }

    boolean isOpen() {
        return state == State.OPEN || state == State.TAKING_BACK;
    }

    boolean keepsMark() {
        return state == State.TAKING_BACK || state == State.UNANNOUNCED;
    }
}
