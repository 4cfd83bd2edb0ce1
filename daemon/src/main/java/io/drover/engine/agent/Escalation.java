package io.drover.engine.agent;

import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

/** Which gentle means self-fencing has used up on a guest. They come back only when it may run again. */
final class Escalation {
    enum State implements CheckedState<State> {
        /** Nothing is used up. */
        NONE,
        /** A pause has failed, so the guest is turned off if it runs when the lease ends. */
        PAUSE_FAILED,
        /** Its one save has begun. It is turned off if that does not succeed in time. */
        SAVE_TRIED,
        /** Both have happened. */
        EXHAUSTED;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(PAUSE_FAILED, SAVE_TRIED);
                case PAUSE_FAILED -> EnumSet.of(NONE, EXHAUSTED);
                case SAVE_TRIED -> EnumSet.of(NONE, EXHAUSTED);
                case EXHAUSTED -> EnumSet.of(NONE);
            };
        }
    }

    private State state = State.NONE;
    private Instant savingUntil = Instant.MAX;
    private Instant nextTryAt = Instant.MIN;

    State state() {
        return state;
    }

    void pauseFailed() {
        state = state.to(hasTriedSave() ? State.EXHAUSTED : State.PAUSE_FAILED);
    }

    void saveBegins(Instant now) {
        state = state.to(hasFailedPause() ? State.EXHAUSTED : State.SAVE_TRIED);
        savingUntil = now.plus(Timeouts.SAVING);
    }

    /** Notes that the guest may run, or that the lease does not cover it. */
    void mayRun() {
        state = state.to(State.NONE);
        savingUntil = Instant.MAX;
    }

    void retryAt(Instant at) {
        nextTryAt = at;
    }

    boolean hasFailedPause() {
        return state == State.PAUSE_FAILED || state == State.EXHAUSTED;
    }

    boolean hasTriedSave() {
        return state == State.SAVE_TRIED || state == State.EXHAUSTED;
    }

    /** Returns the deadline of the save, or {@link Instant#MAX} if none was tried. */
    Instant savingUntil() {
        return savingUntil;
    }

    Instant nextTryAt() {
        return nextTryAt;
    }
}
