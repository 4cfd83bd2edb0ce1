package io.drover.engine.agent;

import java.time.Duration;
import java.time.Instant;

/** Holds a guest's {@link HandOverState}, and the times in which a handover is expected or must not happen. */
final class HandOverProgress {
    /** Enough for the coordinator to choose an owner, and for a few attempts. */
    private static final Duration AFTER_SAVE = Duration.ofSeconds(45);

    private HandOverState state = new HandOverState.NotTried(Instant.MIN);
    private Instant heldUntil = Instant.MIN;
    private Instant expectedUntil = Instant.MIN;

    void guestIsSaved(Instant now) {
        expectedUntil = now.plus(AFTER_SAVE);
    }

    /** Returns whether the guest was saved so recently that another host may be about to get it. */
    boolean isExpected(Instant now) {
        return now.isBefore(expectedUntil);
    }

    /** Keeps a registration that has just arrived here, whatever the record says meanwhile. */
    void holdUntil(Instant end) {
        heldUntil = end;
    }

    boolean isHeld(Instant now) {
        return now.isBefore(heldUntil);
    }

    void begins(Instant now) {
        state = state.called(now);
    }

    void backOff(Instant now) {
        state = state.answered(now);
    }

    /** Starts afresh. A call for the former owner may still take effect. */
    void ownerChanged() {
        state = state.ownerChanged();
    }

    boolean mayTakeEffect(Instant now) {
        return now.isBefore(state.mayTakeEffectUntil());
    }

    Instant nextTryAt() {
        return state instanceof HandOverState.Resting resting ? resting.dueAt() : Instant.MIN;
    }
}
