package io.drover.model;

import java.time.Duration;

/**
 * How long a node may go on without its voters, and how it lets go. The same on all nodes.
 *
 * <p>Counted from the last renewal that a majority answered: at {@code duration - pauseBefore} the node pauses its VMs, so
 * that all of them stand still at {@code duration}; from then on the rest of the cluster may have them once {@code
 * killTime} and the margins have passed as well; at {@code duration + keepPaused} a node that is still alone turns its
 * paused copies off, so that their storage is free for whoever got them.
 *
 * @param duration what a voter promises with each renewal; at least four times {@code renewEvery}, at most an hour
 * @param renewEvery time between two renewals; 10 ms to a minute
 * @param pauseBefore how long before the end the pausing begins: it has to be complete at the end
 * @param keepPaused how long after the end a paused copy is kept for a resume without a restart; at most a week
 * @param killTime the longest that the hardest way of stopping a guest takes, counted from the end; at most an hour
 * @param granularity added once to every wait for timers and schedulers that fire late; at most a minute
 * @param driftPpm how much faster or slower than real time a node's monotonic clock may run, in millionths; 0 to 100,000
 */
public record LeaseTerms(
        Duration duration,
        Duration renewEvery,
        Duration pauseBefore,
        Duration keepPaused,
        Duration killTime,
        Duration granularity,
        int driftPpm) {

    private static final Duration MILLISECOND = Duration.ofMillis(1);
    private static final Duration MOST_OFTEN = Duration.ofMillis(10);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration WEEK = Duration.ofDays(7);

    /** The defaults. */
    public static final LeaseTerms DEFAULTS = new LeaseTerms(
            Duration.ofMillis(3500),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofSeconds(6),
            Duration.ofSeconds(1),
            Duration.ofMillis(100),
            500);

    /**
     * Checks the ranges and what they must be to each other.
     *
     * @throws IllegalArgumentException if a value is out of its range
     */
    public LeaseTerms {
        check("lease.duration", duration, MILLISECOND, HOUR);
        check("lease.renewEvery", renewEvery, MOST_OFTEN, MINUTE);
        check("lease.pauseBefore", pauseBefore, MILLISECOND, HOUR);
        check("lease.keepPaused", keepPaused, Duration.ZERO, WEEK);
        check("lease.killTime", killTime, MILLISECOND, HOUR);
        check("lease.granularity", granularity, Duration.ZERO, MINUTE);
        if (driftPpm < 0 || driftPpm > 100_000) {
            throw new IllegalArgumentException("lease.driftPpm: " + driftPpm + " (expected: 0 to 100000)");
        }
        if (duration.compareTo(renewEvery.multipliedBy(4)) < 0) {
            throw new IllegalArgumentException("lease.duration: " + duration
                    + " (expected: at least four times lease.renewEvery, " + renewEvery.multipliedBy(4) + ")");
        }
        if (duration.minus(pauseBefore).compareTo(renewEvery.multipliedBy(2)) < 0) {
            throw new IllegalArgumentException("lease.pauseBefore: " + pauseBefore
                    + " (expected: to leave at least two renewals, so at most "
                    + duration.minus(renewEvery.multipliedBy(2)) + ")");
        }
    }

    /** Whoever has not renewed for so long has missed a renewal, and is not merely a little late. */
    public Duration missedAfter() {
        return Duration.ofNanos(renewEvery.toNanos() * 3 / 2);
    }

    /** These terms with the longer of both for all that others have to wait for. */
    public LeaseTerms orLonger(LeaseTerms other) {
        return new LeaseTerms(
                TimeOrder.longer(duration, other.duration),
                renewEvery,
                pauseBefore,
                keepPaused,
                TimeOrder.longer(killTime, other.killTime),
                TimeOrder.longer(granularity, other.granularity),
                Math.max(driftPpm, other.driftPpm));
    }

    /**
     * The terms nearest to what is stored, which may be from a time without upper limits. They may be shorter than what
     * voters still promise: a node counts the shorter of both.
     */
    public static LeaseTerms stored(
            Duration duration,
            Duration renewEvery,
            Duration pauseBefore,
            Duration keepPaused,
            Duration killTime,
            Duration granularity,
            int driftPpm) {
        Duration often = nearest(renewEvery, MOST_OFTEN, MINUTE);
        Duration lease = nearest(duration, often.multipliedBy(4), HOUR);
        return new LeaseTerms(
                lease,
                often,
                nearest(pauseBefore, MILLISECOND, lease.minus(often.multipliedBy(2))),
                nearest(keepPaused, Duration.ZERO, WEEK),
                nearest(killTime, MILLISECOND, HOUR),
                nearest(granularity, Duration.ZERO, MINUTE),
                driftPpm);
    }

    private static Duration nearest(Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0) {
            return least;
        }
        return value.compareTo(most) > 0 ? most : value;
    }

    private static void check(String name, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
    }
}
