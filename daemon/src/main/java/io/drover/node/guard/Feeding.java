package io.drover.node.guard;

import io.drover.engine.guard.Deadlines;
import io.drover.model.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Feeds a watchdog for as long as that leaves it time to reset the host before somebody else starts its guests. */
final class Feeding {
    private final GuardPage page;
    private final Watchdog watchdog;
    private final Duration timeout;
    private final BiConsumer<Severity, String> tell;
    private boolean hasFailed;
    private boolean isToldTooLate;

    /**
     * Of a watchdog that has been armed.
     *
     * @param timeout how long after the last feed it resets the host
     */
    Feeding(GuardPage page, Watchdog watchdog, Duration timeout, BiConsumer<Severity, String> tell) {
        this.page = page;
        this.watchdog = watchdog;
        this.timeout = timeout;
        this.tell = tell;
    }

    /** The lease lives until these deadlines; empty: nobody has set any yet. */
    void leaseLives(Optional<Deadlines> deadlines, long now) {
        if (deadlines.isEmpty() || isInTime(deadlines.get(), now)) {
            feed();
        }
    }

    /**
     * Whether the watchdog, fed for the last time now, would reset the host before the time for the hardest kill after the
     * end of the lease is over. One whose time is too long for the cluster's leases is fed all the same: it would reset a
     * host that is well.
     */
    private boolean isInTime(Deadlines deadlines, long now) {
        long margin = timeout.minus(page.killTime()).toNanos();
        boolean isTooLate = margin > page.fresh().toNanos() && !page.fresh().isZero();
        if (isTooLate && !isToldTooLate) {
            tell.accept(
                    Severity.ERROR,
                    "the watchdog's " + timeout.toMillis() + " ms are too long for the cluster's leases: a host"
                            + " whose guard hangs is reset too late to prove anything (expected: at most "
                            + page.fresh().plus(page.killTime()).toMillis() + " ms, or a longer lease.duration)");
        }
        isToldTooLate = isTooLate;
        return isTooLate || now + margin - deadlines.killAt() < 0;
    }

    /** Nothing executes that must not. */
    void feed() {
        try {
            watchdog.feed();
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                tell.accept(Severity.ERROR, "the watchdog cannot be fed, this host will be reset: " + e);
                hasFailed = true;
            }
        }
    }

    /** Stands the watchdog down: there is nothing left to guard. */
    void release() {
        try {
            watchdog.release();
        } catch (IOException e) {
            tell.accept(Severity.WARNING, "the watchdog could not be disarmed: " + e);
        }
    }
}
