package io.drover.engine.agent;

import io.drover.model.settings.ReadySign;
import java.time.Duration;
import java.time.Instant;

/**
 * How far this agent's latest start of a guest has come. Each row is a state, each column an event, and each cell the
 * next state. {@link WarmUp} tells from the state whether the guest is ready for the VMs that start after it.
 *
 * <pre>
 * state       begun     seenRunning  signSeen
 * NotStarted  Starting  NotStarted   NotStarted
 * Starting    Starting  Started      Starting
 * Started     Starting  Started      Started
 * </pre>
 *
 * <p>What delays a start is independent of this state: see {@link StartGate}, {@link StartWait}, {@link StartRetry} and
 * {@link BootOrder}.
 */
sealed interface StartState {
    /** This agent has not started the guest. Such a guest counts as ready. */
    record NotStarted() implements StartState {
        @Override
        public Instant signAwaitedUntil() {
            return Instant.MIN;
        }
    }

    /** A start is due or under way, and no poll has shown the guest running. An earlier run's sign may still be awaited. */
    record Starting(Instant signAwaitedUntil) implements StartState {}

    /** A poll has shown the guest running. The guest is ready once both times have passed. */
    record Started(Instant readyAt, Instant signAwaitedUntil) implements StartState {}

    /** Returns until when the guest's {@link ReadySign} is awaited; {@link Instant#MIN} if it is not. */
    Instant signAwaitedUntil();

    /** Returns the state after the core has decided to start the guest. */
    default StartState begun() {
        return new Starting(signAwaitedUntil());
    }

    /** Returns the state after a poll has shown the guest running. Both waits count from the first such poll. */
    default StartState seenRunning(Duration readyAfter, Instant now) {
        return switch (this) {
            case Starting _ -> new Started(now.plus(readyAfter), now.plus(ReadySign.PATIENCE));
            case NotStarted _, Started _ -> this;
        };
    }

    /** Returns the state after the guest has given its sign. */
    default StartState signSeen() {
        return switch (this) {
            case NotStarted _ -> this;
            case Starting _ -> new Starting(Instant.MIN);
            case Started started -> new Started(started.readyAt(), Instant.MIN);
        };
    }
}
