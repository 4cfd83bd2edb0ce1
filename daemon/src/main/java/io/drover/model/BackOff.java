package io.drover.model;

import java.time.Duration;

/**
 * Exponential backoff: each delay doubles, up to a limit.
 *
 * @param first the delay after the first attempt; positive
 * @param longest the maximum delay
 */
public record BackOff(Duration first, Duration longest) {
    /** More doublings than any delay needs, but too few to overflow. */
    private static final int DOUBLINGS_MAX = 10;

    /**
     * Returns the delay before the next attempt.
     *
     * @param tries attempts so far; less than 1 counts as 1
     */
    public Duration after(int tries) {
        Duration wait = first.multipliedBy(1L << Math.min(DOUBLINGS_MAX, Math.max(0, tries - 1)));
        return TimeOrder.shorter(wait, longest);
    }
}
