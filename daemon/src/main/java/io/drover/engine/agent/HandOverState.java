package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;
import java.time.Instant;

/**
 * How far the handover of a guest's registration to the VM's new owner has come. Each row is a state, each column an
 * event, and each cell the next state. There is no final state: the call is repeated for as long as a poll finds the
 * registration here.
 *
 * <pre>
 * state     called   answered  ownerChanged
 * NotTried  Calling  Resting   NotTried
 * Calling   Calling  Resting   Calling
 * Resting   Calling  Resting   NotTried
 * </pre>
 */
sealed interface HandOverState {
    /** The pause after each call. */
    BackOff PAUSE = new BackOff(Duration.ofSeconds(2), Duration.ofSeconds(60));

    /** No call has been made for the present owner. A call for a former owner may still take effect. */
    record NotTried(Instant mayTakeEffectUntil) implements HandOverState {}

    /** A call is under way, after so many others for the present owner. */
    record Calling(int tries, Instant mayTakeEffectUntil) implements HandOverState {}

    /** A call has succeeded or failed. The next one is due at a time, if the registration is still here then. */
    record Resting(int tries, Instant dueAt, Instant mayTakeEffectUntil) implements HandOverState {}

    /** Returns until when the last call may remove the registration, whatever its answer was. */
    Instant mayTakeEffectUntil();

    /** Returns the state after a call has been sent. */
    default HandOverState called(Instant now) {
        Instant until = now.plus(Timeouts.LATE_EFFECT);
        return switch (this) {
            case NotTried _ -> new Calling(0, until);
            case Calling earlier -> new Calling(earlier.tries(), until);
            case Resting earlier -> new Calling(earlier.tries(), until);
        };
    }

    /** Returns the state after a call has ended. */
    default HandOverState answered(Instant now) {
        int tries = switch (this) {
            case NotTried _ -> 1;
            case Calling call -> call.tries() + 1;
            case Resting earlier -> earlier.tries() + 1;
        };
        return new Resting(tries, now.plus(PAUSE.after(tries)), mayTakeEffectUntil());
    }

    /** Returns the state after the VM has got another owner, for which the tries count anew. */
    default HandOverState ownerChanged() {
        return switch (this) {
            case Calling call -> new Calling(0, call.mayTakeEffectUntil());
            case NotTried _, Resting _ -> new NotTried(mayTakeEffectUntil());
        };
    }
}
