package io.drover.engine.watchdog;

import java.time.Duration;

/**
 * Decides when running guests may still be paused, rather than turned off, long after their lease has ended: agent and
 * watchdog process were both absent through the deadline, while the host ran. Haste cannot meet that deadline any more, and the
 * cluster leaves such a host its VMs. A host that slept showed no sign of life, so its VMs may be running elsewhere.
 *
 * <p>Agent and watchdog process share this state, so that neither turns off what the other is pausing, and a restart gains no
 * time. Times are in nanoseconds on the monotonic clock, and 0 means never.
 *
 * @param checkedAt when either process last checked the deadlines
 * @param returnedAt when one of them last found that both had missed the deadline
 * @param slept the host's total time asleep, as of the last check with a valid lease
 */
public record LateReturn(long checkedAt, long returnedAt, long slept) {
    /** Enough for a new process to load its code, log in to the hypervisor and pause the guests of a full host. */
    public static final Duration GRACE = Duration.ofSeconds(30);

    /** For so long after the kill time, a kill may still come before another host's start. */
    private static final Duration MARGIN = Duration.ofSeconds(1);

    /** Readings of the time asleep differ by less than this on a host that stays awake. */
    private static final Duration SLEEP_TOLERANCE = Duration.ofMillis(250);

    /** Returns the state after a check of the deadlines. */
    public LateReturn checked(Deadlines lease, Duration killTime, long sleptNow, long now) {
        boolean isEndUnseen = checkedAt == 0 || checkedAt - lease.killAt() < 0;
        boolean isMissed = isEndUnseen && now - lease.killAt() > killTime.toNanos() + MARGIN.toNanos();
        long at = now == 0 ? 1 : now;
        return new LateReturn(at, isMissed ? at : returnedAt, isValid(lease, now) ? sleptNow : slept);
    }

    /**
     * Returns whether guests are only paused for now. That outlasts the arrival of a new lease, of which parts of the
     * agent hear late, but does not apply to its end.
     */
    public boolean isInGrace(Deadlines lease, long sleptNow, long now) {
        return returnedAt != 0
                && now - returnedAt < GRACE.toNanos()
                && (returnedAt - lease.killAt() >= 0 || isValid(lease, now))
                && Math.abs(sleptNow - slept) < SLEEP_TOLERANCE.toNanos();
    }

    private static boolean isValid(Deadlines lease, long now) {
        return lease.at(now) == Deadlines.Duty.NONE;
    }
}
