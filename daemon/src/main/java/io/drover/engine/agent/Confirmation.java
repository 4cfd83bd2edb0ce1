package io.drover.engine.agent;

import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The second read of a record that a duty needs before it destroys something. */
final class Confirmation {
    enum State implements CheckedState<State> {
        /** No such duty is due. */
        NONE,
        /** One is due, and the record is being read again. */
        ASKED,
        /** The record has just been read again. This holds for one evaluation. */
        GIVEN;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(ASKED);
                case ASKED -> EnumSet.of(GIVEN);
                case GIVEN -> EnumSet.of(NONE, ASKED);
            };
        }
    }

    private State state = State.NONE;
    private @Nullable Duty duty;

    State state() {
        return state;
    }

    void ask(Duty due) {
        state = state.to(State.ASKED);
        duty = due;
    }

    void recordRead() {
        if (state == State.ASKED) {
            state = state.to(State.GIVEN);
        }
    }

    void evaluated() {
        if (state == State.GIVEN) {
            state = state.to(State.NONE);
        }
    }

    /** Returns whether the same duty was due before the last read. */
    boolean covers(Duty due) {
        return state == State.GIVEN && due.equals(duty);
    }
}
