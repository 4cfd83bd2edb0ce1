package io.drover.engine.watchdog;

import io.drover.engine.lease.LongPromise;
import java.time.Duration;
import java.util.Optional;

/**
 * Decides for how long a watchdog process may renew the lease in place of an absent agent. Each absence gets the minute of a
 * stopped agent, but an agent that never stays gets only five minutes in all. Times are in nanoseconds on the monotonic
 * clock.
 *
 * @param steadyAt when an agent had last been running for a minute without an absence; outlives the process
 * @param runningSince when this agent started, or returned from its last absence
 */
public record AgentGrace(long steadyAt, long runningSince) {
    private static final long ABSENCE_NANOS = LongPromise.LONGER_MOST.toNanos();
    private static final long STEADY_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long UNSTEADY_MOST_NANOS = Duration.ofMinutes(5).toNanos();

    /**
     * Returns the grace of an agent that starts. The count begins anew once the last lease is long over.
     *
     * @param steadyAt what the previous agent has left, or 0
     * @param lease the last lease in this boot
     */
    public static AgentGrace atStart(long steadyAt, Optional<Deadlines> lease, long now) {
        boolean isContinued = steadyAt != 0
                && lease.filter(last -> now - last.killAt() < ABSENCE_NANOS).isPresent();
        return new AgentGrace(isContinued ? steadyAt : now, now);
    }

    /** Returns the grace of an agent that is running now. */
    public AgentGrace running(long now) {
        return now - runningSince >= STEADY_NANOS ? new AgentGrace(now, runningSince) : this;
    }

    /** Returns the grace of an agent that finds that its watchdog process had to stand in. */
    public AgentGrace returned(long now) {
        return new AgentGrace(steadyAt, now);
    }

    /** Returns until when the watchdog process may renew if the agent falls silent now. */
    public long until(long now) {
        return now + Math.min(ABSENCE_NANOS, steadyAt + UNSTEADY_MOST_NANOS - now);
    }

    /** Returns whether the agent has been failing for so long that only a join gets it a lease. */
    public boolean isUsedUp(long now) {
        return until(now) - now <= 0;
    }
}
