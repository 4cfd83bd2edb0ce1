package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;
import java.time.Instant;

/** The handover of a guest's registration to the VM's new owner. It is repeated while the registration is here. */
final class HandOverProgress {
    /** Enough for the coordinator to choose an owner, and for a few attempts. */
    private static final Duration AFTER_SAVE = Duration.ofSeconds(45);

    private final Repetition tries = new Repetition(new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(60)));
    private Instant mayTakeEffectUntil = Instant.MIN;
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
        mayTakeEffectUntil = now.plus(Timeouts.LATE_EFFECT);
    }

    void backOff(Instant now) {
        tries.tried(now);
    }

    /** Starts afresh. A call for the former owner may still take effect. */
    void ownerChanged() {
        tries.reset();
    }

    boolean mayTakeEffect(Instant now) {
        return now.isBefore(mayTakeEffectUntil);
    }

    Instant nextTryAt() {
        return tries.dueAt();
    }
}
