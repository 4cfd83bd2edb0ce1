package io.drover.engine.agent;

import java.time.Instant;

/**
 * How far self-fencing has come with pausing a guest.
 *
 * <pre>
 * NONE, STANDING  to PAUSING       when a pause begins
 * PAUSING         to PAUSE_FAILED  when it fails
 * any             to STANDING      when the guest does not run, and the lease has ended
 * any             to NONE          when the guest may run, or does not run while the lease is about to end
 * </pre>
 */
final class Escalation {
    enum State {
        /** No pause has been tried. */
        NONE,
        /** The guest was seen not to run after the lease had ended. Hyper-V or a backup may yet resume it. */
        STANDING,
        /** A pause has begun. */
        PAUSING,
        /** A pause has failed, so the guest is turned off if it runs when the lease ends. */
        PAUSE_FAILED
    }

    private State state = State.NONE;
    private Instant graceUntil = Instant.MIN;
    private Instant nextTryAt = Instant.MIN;

    State state() {
        return state;
    }

    /** Notes a pause, which may go on until this time although the lease has ended. A second try gets no more time. */
    void pauseBegins(Instant until) {
        if (state == State.NONE || state == State.STANDING) {
            state = State.PAUSING;
            graceUntil = until;
        }
    }

    /** Notes that the guest does not run, and the lease has ended. */
    void stands() {
        state = State.STANDING;
        graceUntil = Instant.MIN;
    }

    void pauseFailed() {
        if (state == State.PAUSING) {
            state = State.PAUSE_FAILED;
        }
    }

    /** Notes that the guest stands still or may run, or that the lease does not cover it. */
    void end() {
        state = State.NONE;
        graceUntil = Instant.MIN;
    }

    void retryAt(Instant at) {
        nextTryAt = at;
    }

    boolean hasFailedPause() {
        return state == State.PAUSE_FAILED;
    }

    Instant graceUntil() {
        return graceUntil;
    }

    Instant nextTryAt() {
        return nextTryAt;
    }
}
