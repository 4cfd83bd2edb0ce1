package io.drover.node.watchdog;

import io.drover.engine.watchdog.Deadlines;
import io.drover.model.event.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Feeds a watchdog only while it could still reset the host before another node starts the guests. */
final class WatchdogFeeder {
    private final WatchdogPage page;
    private final HardwareWatchdog hardwareWatchdog;
    private final Duration timeout;
    private final BiConsumer<Severity, String> tell;
    private boolean hasFailed;
    private boolean isToldTooLate;

    /**
     * Wraps an armed watchdog.
     *
     * @param timeout the time from the last feed to the host reset
     */
    WatchdogFeeder(
            WatchdogPage page, HardwareWatchdog hardwareWatchdog, Duration timeout, BiConsumer<Severity, String> tell) {
        this.page = page;
        this.hardwareWatchdog = hardwareWatchdog;
        this.timeout = timeout;
        this.tell = tell;
    }

    /** Handles a lease that is valid until these deadlines. Empty means none are set yet. */
    void leaseLives(Optional<Deadlines> deadlines, long now) {
        if (deadlines.isEmpty() || isInTime(deadlines.get(), now)) {
            feed();
        }
    }

    /**
     * Returns whether a last feed now would reset the host before the end of the lease plus the kill time. A watchdog
     * whose timeout is too long for the cluster's leases is fed anyway, because it would otherwise reset a healthy
     * host.
     */
    private boolean isInTime(Deadlines deadlines, long now) {
        long margin = timeout.minus(page.killTime()).toNanos();
        boolean isTooLate = margin > page.fresh().toNanos() && !page.fresh().isZero();
        if (isTooLate && !isToldTooLate) {
            tell.accept(
                    Severity.ERROR,
                    "the hardware watchdog's " + timeout.toMillis()
                            + " ms are too long for the cluster's leases: a host whose watchdog process hangs is reset"
                            + " too late to prevent split brain (expected: at most "
                            + page.fresh().plus(page.killTime()).toMillis() + " ms, or a longer lease.duration)");
        }
        isToldTooLate = isTooLate;
        return isTooLate || now + margin - deadlines.killAt() < 0;
    }

    /** Feeds the watchdog. Call only when no guest is running that must not. */
    void feed() {
        try {
            hardwareWatchdog.feed();
            hasFailed = false;
        } catch (IOException e) {
            if (!hasFailed) {
                tell.accept(Severity.ERROR, "the hardware watchdog cannot be fed, this host will be reset: " + e);
                hasFailed = true;
            }
        }
    }

    /** Disarms the watchdog when there is nothing left to guard. */
    void release() {
        try {
            hardwareWatchdog.release();
        } catch (IOException e) {
            tell.accept(Severity.WARNING, "the hardware watchdog could not be disarmed: " + e);
        }
    }
}
