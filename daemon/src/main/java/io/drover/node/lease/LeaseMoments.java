package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.LeaseTerms;
import java.util.OptionalLong;

/**
 * A lease's deadlines, in nanoseconds on the monotonic clock.
 *
 * @param exists whether there is a lease; if not, the deadlines are meaningless
 * @param pausesAt when guests must be paused
 * @param endsAt when no guest may run any longer
 * @param givesUpAt when paused guests are saved
 */
record LeaseMoments(boolean exists, long pausesAt, long endsAt, long givesUpAt) {
    static final LeaseMoments NONE = new LeaseMoments(false, 0, 0, 0);

    static LeaseMoments of(LeaseHolder holder) {
        return holder.hasDeadline()
                ? new LeaseMoments(true, holder.pausesAt(), holder.endsAt(), holder.givesUpAt())
                : NONE;
    }

    /** Recovers a lease from the watchdog process's deadlines; the inverse of {@link WatchdogNotes#deadlines}. */
    static LeaseMoments of(Deadlines told, LeaseTerms terms) {
        long grace = terms.watchdogDelay().toNanos();
        return new LeaseMoments(true, told.holdAt() - grace, told.killAt(), told.clearAt() - 2 * grace);
    }

    /** Returns whichever lease ends later. */
    LeaseMoments orLater(LeaseMoments other) {
        if (!exists) {
            return other;
        }
        return other.exists && other.endsAt - endsAt > 0 ? other : this;
    }

    LeaseState state(long now) {
        if (!exists) {
            return LeaseState.NONE;
        } else if (now - pausesAt < 0) {
            return LeaseState.HELD;
        } else if (now - endsAt < 0) {
            return LeaseState.ENDING;
        }
        return now - givesUpAt < 0 ? LeaseState.NONE : LeaseState.GIVEN_UP;
    }

    /** Returns when the state next changes by itself, or empty if it never will. */
    OptionalLong changesAt(long now) {
        return switch (state(now)) {
            case HELD -> OptionalLong.of(pausesAt);
            case ENDING -> OptionalLong.of(endsAt);
            case NONE -> exists ? OptionalLong.of(givesUpAt) : OptionalLong.empty();
            case GIVEN_UP -> OptionalLong.empty();
        };
    }
}
