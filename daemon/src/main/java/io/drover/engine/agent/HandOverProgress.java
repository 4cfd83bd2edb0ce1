package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Set;

/** The handover of a guest's registration to the VM's new owner. It is repeated while the registration is here. */
final class HandOverProgress {
    private static final BackOff DELAY = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(60));

    enum State implements CheckedState<State> {
        /** No handover to this owner has succeeded. */
        NONE,
        /** The hypervisor has reported one. */
        DONE,
        /** It has reported another. If the registration is still here, the owner's host has one too. */
        REPEATED;

        @Override
        public Set<State> successors() {
            return switch (this) {
                case NONE -> EnumSet.of(DONE);
                case DONE -> EnumSet.of(NONE, REPEATED);
                case REPEATED -> EnumSet.of(NONE);
            };
        }
    }

    private State state = State.NONE;
    private int tries;
    private Instant nextTryAt = Instant.MIN;
    private Instant mayTakeEffectUntil = Instant.MIN;

    State state() {
        return state;
    }

    void begins(Instant now) {
        mayTakeEffectUntil = now.plus(Timeouts.LATE_EFFECT);
    }

    void succeeded(Instant now) {
        state = state.to(state == State.NONE ? State.DONE : State.REPEATED);
        backOff(now);
    }

    void backOff(Instant now) {
        tries++;
        nextTryAt = now.plus(DELAY.after(tries));
    }

    /** Starts afresh. A call for the former owner may still take effect. */
    void ownerChanged() {
        state = state.to(State.NONE);
        tries = 0;
        nextTryAt = Instant.MIN;
    }

    boolean mayTakeEffect(Instant now) {
        return now.isBefore(mayTakeEffectUntil);
    }

    Instant nextTryAt() {
        return nextTryAt;
    }
}
