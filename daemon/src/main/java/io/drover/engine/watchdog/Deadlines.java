package io.drover.engine.watchdog;

import java.time.Duration;

/**
 * A node's self-fencing deadlines, in nanoseconds on the monotonic clock that all processes of a host share
 * ({@link System#nanoTime}). Compare the times only by subtraction.
 *
 * @param holdAt when the guests are paused, if the agent has not paused them
 * @param killAt when guests that are still running are killed
 * @param clearAt when paused guests are saved, to free their storage for the new owners
 */
public record Deadlines(long incarnation, long holdAt, long killAt, long clearAt) {
    /** The required action. */
    public enum Duty {
        /** No action: the lease is valid. */
        NONE,
        /** Pause the guests. */
        HOLD,
        /** Kill the running guests. */
        KILL,
        /** Also save the paused guests. */
        CLEAR
    }

    /** Returns these deadlines with extra time for paused guests. */
    public Deadlines clearingLater(Duration by) {
        return new Deadlines(incarnation, holdAt, killAt, clearAt + by.toNanos());
    }

    /** Returns these deadlines, all moved by the same time. */
    public Deadlines endingAt(long nextKillAt) {
        long by = nextKillAt - killAt;
        return new Deadlines(incarnation, holdAt + by, nextKillAt, clearAt + by);
    }

    /** Returns the action required at the given time. */
    public Duty at(long now) {
        if (now - holdAt < 0) {
            return Duty.NONE;
        } else if (now - killAt < 0) {
            return Duty.HOLD;
        }
        return now - clearAt < 0 ? Duty.KILL : Duty.CLEAR;
    }
}
