package io.drover.engine.agent;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a stale registration is a problem. Every host that returns after a failover has some, and the first
 * attempts to remove them may fail while the host reconnects to its storage.
 */
final class RetirementAlarm {
    private static final Duration FAILURES_TOLERATED = Duration.ofSeconds(30);

    /** Covers a removal that is never attempted. */
    private static final Duration DELAY_TOLERATED = Duration.ofMinutes(5);

    private @Nullable Instant staleSince;
    private String reported = "";

    /** Notes whether the host has a stale registration of the VM now. */
    void observe(boolean isStale, Instant now) {
        if (!isStale) {
            staleSince = null;
            reported = "";
        } else if (staleSince == null) {
            staleSince = now;
        }
    }

    /** Notes a failed removal, and returns whether to log it. It is urgent if the VM may be waiting for this host. */
    boolean failed(String why, boolean isUrgent, Instant now) {
        if (why.equals(reported) || !(isUrgent || hasLasted(FAILURES_TOLERATED, now))) {
            return false;
        }
        reported = why;
        return true;
    }

    /** Returns why the registration is still there; empty while that is normal. */
    String problem(Instant now) {
        return reported.isEmpty() && hasLasted(DELAY_TOLERATED, now) ? "it has not been removed yet" : reported;
    }

    private boolean hasLasted(Duration time, Instant now) {
        return staleSince != null && !now.isBefore(staleSince.plus(time));
    }
}
