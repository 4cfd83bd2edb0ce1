package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.settings.ClusterSettings;
import java.time.Duration;
import java.time.Instant;

/**
 * Converts between the agent's time, which never jumps, and the times in records, which follow the wall clock of most voters.
 *
 * @param ahead how far the agent's time is ahead
 * @param aheadBefore the same before the last correction
 * @param settlesAt until this time of the agent, a record may still have its times from before that correction
 */
record RecordClock(Duration ahead, Duration aheadBefore, Instant settlesAt) {
    static final RecordClock SAME = new RecordClock(Duration.ZERO, Duration.ZERO, Instant.MIN);

    /** Longer than the coordinator takes to move the stored times. */
    private static final Duration SETTLING = Duration.ofSeconds(90);

    RecordClock corrected(Duration nextAhead, Instant now) {
        return new RecordClock(nextAhead, largestAhead(now), now.plus(SETTLING));
    }

    /** Returns a time of the agent as a record has it. */
    Instant recorded(Instant own) {
        return own.minus(ahead);
    }

    /** Returns a record's time as a time of the agent. */
    Instant own(Instant recorded) {
        return recorded.plus(ahead);
    }

    /** Returns the latest time of the agent that a record's time can mean, so that no correction ends a wait early. */
    Instant ownAtLatest(Instant recorded, Instant now) {
        return recorded.plus(largestAhead(now));
    }

    /** Returns when to recheck a wait that ends at a time from {@link #ownAtLatest}. */
    Instant recheckAt(Instant end, Instant now) {
        return now.isBefore(settlesAt) ? TimeOrder.earlier(end, settlesAt) : end;
    }

    /** Returns whether automatic failover is on. No correction ends a suspension early. */
    boolean isFailoverEnabled(ClusterSettings settings, Instant now) {
        return settings.failover().isEnabled(now.minus(largestAhead(now)));
    }

    private Duration largestAhead(Instant now) {
        return now.isBefore(settlesAt) ? TimeOrder.longer(ahead, aheadBefore) : ahead;
    }
}
