package io.drover.engine.agent;

import java.util.EnumSet;
import java.util.Set;

/** The reset of a silent guest. The coordinator repeats its order, so each one is considered only once. */
final class ResetOrder {
    enum State implements CheckedState<State> {
        /** No order is waiting to be considered. */
        NONE,
        /** An order has come. */
        ORDERED,
        /** Drover has begun to turn the guest off, and has not seen it run since. */
        BEGUN,
        /** Another order has come before a poll has shown what the last one did. */
        REPEATED;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(ORDERED, BEGUN);
                case ORDERED -> EnumSet.of(NONE, BEGUN);
                case BEGUN -> EnumSet.of(NONE, REPEATED);
                case REPEATED -> EnumSet.of(ORDERED, BEGUN);
            };
        }
    }

    private State state = State.NONE;

    State state() {
        return state;
    }

    void order() {
        state = state.to(isBegun() ? State.REPEATED : State.ORDERED);
    }

    /** Drops the order, because it has been considered or no longer applies. */
    void drop() {
        state = state.to(isBegun() ? State.BEGUN : State.NONE);
    }

    void begin() {
        state = state.to(State.BEGUN);
    }

    void guestRuns() {
        state = state.to(isOrdered() ? State.ORDERED : State.NONE);
    }

    boolean isOrdered() {
        return state == State.ORDERED || state == State.REPEATED;
    }

    /** Returns whether a guest that is off is so because of a reset. */
    boolean isBegun() {
        return state == State.BEGUN || state == State.REPEATED;
    }
}
