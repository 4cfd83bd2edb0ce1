package io.drover.engine.agent;

import io.drover.model.BackOff;
import java.time.Duration;

/** A start that waits for one of the {@link StartObstacles}. */
final class StartWait {
    /** Initial and maximum delay between starts. Doubles with each attempt. */
    private static final BackOff DELAY = new BackOff(Duration.ofMillis(500), Duration.ofSeconds(8));

    /** About 40 s. */
    private static final int RETRIES = 8;

    private int tries;
    private String awaited = "";

    /**
     * Notes a start that has failed, and returns the pause before the next.
     *
     * @param what worded to follow "waiting for"
     */
    Duration failed(String what) {
        tries++;
        awaited = what;
        return DELAY.after(tries);
    }

    void end() {
        tries = 0;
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

    String awaited() {
        return awaited;
    }
}
