package io.drover.model;

import java.time.Duration;

/**
 * How long a node may run without its voters, and how it self-fences. The same on all nodes.
 *
 * <p>Times count from the last renewal that a majority answered. At {@code duration - pauseBefore} the node pauses its
 * VMs, so that all are paused by {@code duration}. The rest of the cluster may take them over once {@code killTime} and
 * the margins have also passed. At {@code duration + keepPaused} a node that is still isolated turns off its paused
 * copies, freeing their storage for the new owners.
 *
 * @param duration what a voter promises with each renewal; at least four times {@code renewEvery}, at most an hour
 * @param renewEvery the renewal interval; 10 ms to a minute
 * @param pauseBefore how long before expiry pausing starts; it must be complete by expiry
 * @param keepPaused how long after expiry a paused copy is kept so it can resume without a restart; at most a week
 * @param killTime the longest time the most forceful stop of a guest takes, counted from expiry; at most an hour
 * @param granularity added once to every wait to allow for late timers and schedulers; at most a minute
 * @param driftPpm how fast or slow a node's monotonic clock may run, in parts per million; 0 to 100,000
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

    public static final LeaseTerms DEFAULTS = new LeaseTerms(
            Duration.ofMillis(3500),
            Duration.ofMillis(500),
            Duration.ofSeconds(1),
            Duration.ofSeconds(6),
            Duration.ofSeconds(1),
            Duration.ofMillis(100),
            500);

    /**
     * Checks the ranges and the constraints between values.
     *
     * @throws IllegalArgumentException if a value is out of range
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

    /** Returns the time after which a renewal counts as missed rather than late. */
    public Duration missedAfter() {
        return Duration.ofNanos(renewEvery.toNanos() * 3 / 2);
    }

    /** Returns these terms, taking the larger of the two for each value that other nodes must wait out. */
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
     * Returns the valid terms nearest to stored values, which may predate the upper limits. They may be shorter than
     * what voters still promise; a node uses the shorter of the two.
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
        return TimeOrder.shorter(value, most);
    }

    private static void check(String name, Duration value, Duration least, Duration most) {
        if (value.compareTo(least) < 0 || value.compareTo(most) > 0) {
            throw new IllegalArgumentException(name + ": " + value + " (expected: " + least + " to " + most + ")");
        }
    }
}
