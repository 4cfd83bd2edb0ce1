package io.drover.engine.agent;

import org.jspecify.annotations.Nullable;

/** The second read of a record that a duty needs before it destroys something. */
final class Confirmation {
    private enum State {
        /** No such duty is due. */
        NONE,
        /** One is due, and the record is being read again. */
        ASKED,
        /** The record has just been read again. This holds for one evaluation. */
        GIVEN
    }

    private State state = State.NONE;
    private @Nullable Duty duty;

    void ask(Duty due) {
        state = State.ASKED;
        duty = due;
    }

    void recordRead() {
        if (state == State.ASKED) {
            state = State.GIVEN;
        }
    }

    void evaluated() {
        if (state == State.GIVEN) {
            state = State.NONE;
        }
    }

    /** Returns whether the same duty was due before the last read. */
    boolean covers(Duty due) {
        return state == State.GIVEN && due.equals(duty);
    }
}
