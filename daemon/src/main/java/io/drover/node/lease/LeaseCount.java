package io.drover.node.lease;

import io.drover.model.node.LeaseState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.Optional;

/**
 * The latest tally of a node's lease. Times are nanoseconds on the monotonic clock.
 *
 * @param incarnation the incarnation the node renews as
 * @param own that incarnation's lease
 * @param inherited the remainder of the previous process's or incarnation's lease
 * @param revoked whether the incarnation gets no more promises
 * @param votersVersion the version of the voter set that the lease relies on; 0 while an inherited lease may count
 */
@RecordBuilder
record LeaseCount(long incarnation, LeaseMoments own, LeaseMoments inherited, boolean revoked, long votersVersion)
        implements LeaseCountBuilder.With {
    /** Returns the tally of an incarnation that has no promise yet. */
    static LeaseCount inheriting(long incarnation, LeaseMoments inherited) {
        return new LeaseCount(incarnation, LeaseMoments.NONE, inherited, false, 0);
    }

    /** Adds a lease that the watchdog process has obtained for an incarnation. */
    LeaseCount extended(long of, LeaseMoments lease) {
        return of == incarnation
                ? new LeaseCount(incarnation, own.orLater(lease), inherited, revoked, votersVersion)
                : withInherited(inherited.orLater(lease));
    }

    /** Returns an incarnation's lease state, which is {@link LeaseState#NONE} before its first promise. */
    LeaseState state(long asked, long now) {
        return incarnation == asked ? own.state(now) : LeaseState.NONE;
    }

    /** Returns the time left on the lease: negative if it has ended, empty if there is none. */
    Optional<Duration> left(long now) {
        return own.exists() ? Optional.of(Duration.ofNanos(own.endsAt() - now)) : Optional.empty();
    }

    /** Returns what an incarnation inherits. It may have joined but not be in the tally yet. */
    Optional<InheritedTimes> inherited(long asked, long now) {
        LeaseMoments left = incarnation == asked ? inherited : inherited.orLater(own);
        return left.exists()
                ? Optional.of(new InheritedTimes(
                        Duration.ofNanos(left.pausesAt() - now),
                        Duration.ofNanos(left.endsAt() - now),
                        Duration.ofNanos(left.givesUpAt() - now)))
                : Optional.empty();
    }

    boolean isRevoked(long asked) {
        return incarnation == asked && revoked;
    }
}
