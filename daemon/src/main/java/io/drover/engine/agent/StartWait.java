package io.drover.engine.agent;

import io.drover.model.BackOff;
import io.drover.model.report.GuestWait;
import java.time.Duration;

/** A start that waits for one of the {@link StartObstacles}. */
final class StartWait {
    /** Initial and maximum delay between starts. Doubles with each attempt. */
    private static final BackOff DELAY = new BackOff(Duration.ofMillis(500), Duration.ofSeconds(8));

    /** About 40 s. */
    private static final int RETRIES = 8;

    /** About 15 s, in which the file server is asked twice to close a former host's handles. */
    private static final int LOCKED_RETRIES = 5;

    private int tries;
    private int lockedInARow;
    private String awaited = "";

    /**
     * Notes a start that has failed, and returns the pause before the next.
     *
     * @param what worded to follow "waiting for"
     * @param isLocked whether another host has the VM's files open
     */
    Duration failed(String what, boolean isLocked) {
        tries++;
        lockedInARow = isLocked ? lockedInARow + 1 : 0;
        awaited = what;
        return DELAY.after(tries);
    }

    void end() {
        tries = 0;
        lockedInARow = 0;
    }

    boolean isWaiting() {
        return tries > 0;
    }

    /** Returns whether the start has failed so often that another host may do better. */
    boolean isOverdue() {
        return tries > RETRIES;
    }

    int tries() {
        return tries;
    }

    GuestWait awaited() {
        return new GuestWait(lockedInARow > LOCKED_RETRIES ? GuestWait.Kind.LOCKED_OUT : GuestWait.Kind.HOST, awaited);
    }
}
