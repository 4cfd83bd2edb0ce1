package io.drover.engine.agent;


/** Whether a migration's session has the guest. While it does, no duty touches the guest. */
final class SessionClaim {
    enum State {
        /** It has no session. */
        NONE,
        /** A session sends or receives it. */
        OPEN,
        /** The session is taking back a guest that it may have left paused, whether or not a poll has shown that. */
        TAKING_BACK,
        /** A session that began before this incarnation is taking it back. That only keeps the hold mark. */
        UNANNOUNCED
    }

    private State state = State.NONE;

    State state() {
        return state;
    }

    void began() {
        state = keepsMark() ? State.TAKING_BACK : State.OPEN;
    }

    void takesBack() {
        state = isOpen() ? State.TAKING_BACK : State.UNANNOUNCED;
    }

    void ended() {
        state = State.NONE;
    }

    boolean isOpen() {
        return state == State.OPEN || state == State.TAKING_BACK;
    }

    boolean keepsMark() {
        return state == State.TAKING_BACK || state == State.UNANNOUNCED;
    }
}
