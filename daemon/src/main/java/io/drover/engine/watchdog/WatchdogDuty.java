package io.drover.engine.watchdog;

import io.drover.engine.watchdog.Deadlines.Duty;
import java.time.Duration;
import java.util.Optional;

/**
 * Derives a watchdog process's duty from the deadlines it has read. A new incarnation's lease does not release the watchdog process from an
 * expired one: a host that wakes from suspension may rejoin before the watchdog process has stopped guests that now run elsewhere.
 * Those guests are only paused, because the watchdog process itself may have stalled while the leases went on without a gap. Not
 * thread-safe.
 *
 * <p>Times are in nanoseconds on the monotonic clock.
 */
public final class WatchdogDuty {
    private Optional<Deadlines> deadlines;

    /** Whether no guest was running at some point since the lease was last valid. */
    private boolean haveGuestsStopped;

    /** Until when guests are paused on behalf of an earlier incarnation. */
    private Optional<Long> catchUpUntil = Optional.empty();

    /** Starts from the deadlines found at startup, if any. */
    public WatchdogDuty(Optional<Deadlines> found) {
        deadlines = found;
    }

    /**
     * Adopts the latest deadlines.
     *
     * @param killTime how long to keep pausing guests for an earlier incarnation
     */
    public void read(Deadlines next, Duration killTime, long now) {
        boolean isOvertaken = deadlines
                .filter(last -> last.incarnation() != next.incarnation() && now - last.killAt() >= 0)
                .isPresent();
        if (isOvertaken && !haveGuestsStopped) {
            catchUpUntil = Optional.of(now + killTime.toNanos());
        }
        readSuccessor(next, now);
    }

    /** Adopts the deadlines of an incarnation that is known to have taken over the last one's lease without a gap. */
    public void readSuccessor(Deadlines next, long now) {
        deadlines = Optional.of(next);
        haveGuestsStopped &= !isLeaseValid(now);
    }

    /** Records that every guest is known not to be running. */
    public void guestsHaveStopped() {
        haveGuestsStopped = true;
        catchUpUntil = Optional.empty();
    }

    public Optional<Deadlines> deadlines() {
        return deadlines;
    }

    /** Returns whether the latest deadlines, if any, ask for nothing yet. */
    public boolean isLeaseValid(long now) {
        return deadlines.filter(last -> last.at(now) != Duty.NONE).isEmpty();
    }

    /** Returns the action required at the given time. */
    public Duty at(long now) {
        if (!isLeaseValid(now)) {
            return deadlines.orElseThrow().at(now);
        }
        return catchUpUntil.filter(until -> now - until < 0).isPresent() ? Duty.HOLD : Duty.NONE;
    }
}
