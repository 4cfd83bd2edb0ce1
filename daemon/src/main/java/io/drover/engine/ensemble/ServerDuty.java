package io.drover.engine.ensemble;

import java.time.Duration;
import java.time.Instant;

/** Decides whether a node's own server runs. Times come from a clock that never jumps. Not thread-safe. */
public final class ServerDuty {
    /** How often an agent asks the ensemble. */
    public static final Duration EVERY = Duration.ofSeconds(2);

    /** Gives the clients of a server that has left time to learn of the others. */
    private static final Duration LINGER = Duration.ofSeconds(8);

    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private boolean runs;
    private Instant needed;
    private Instant answered;

    /** Takes whether the server runs until the ensemble says otherwise. */
    public ServerDuty(boolean runs, Instant now) {
        this.runs = runs;
        this.needed = now;
        this.answered = now;
    }

    /** Takes the ensemble's word on whether the server is a member or is called. */
    public void answered(boolean isNeeded, Instant now) {
        answered = now;
        if (isNeeded) {
            needed = now;
        }
        runs = isNeeded || (runs && now.isBefore(needed.plus(LINGER)));
    }

    /**
     * Notes that the ensemble does not answer. A change that was interrupted needs majorities of both the old and the new
     * members, so a server that has ever run may be missed without knowing it.
     */
    public void unanswered(boolean hasEverRun, Instant now) {
        needed = now;
        runs |= hasEverRun && !now.isBefore(answered.plus(OUTAGE));
    }

    public boolean runs() {
        return runs;
    }
}
