package io.drover.engine.lease;

import io.drover.model.TimeOrder;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a host needs to pause or turn off all its current guests. A host that needs longer than usual asks its
 * voters for promises that are that much longer, and other nodes wait that much longer for it. If it does not get them,
 * it starts earlier.
 *
 * @param pausing the time to pause all guests
 * @param turningOff the time to turn off all that could not be paused; zero to use the cluster's setting
 */
public record ReleaseTime(Duration pausing, Duration turningOff) {
    /** For a host that never has guests. */
    public static final ReleaseTime NONE = new ReleaseTime(Duration.ZERO, Duration.ZERO);

    /** The assumed time to change one guest's state, until it has been measured. */
    private static final Duration FIRST = Duration.ofMillis(500);

    /** The most each extra guest adds. The calls run in parallel, but the host's processors are limited. */
    private static final Duration FURTHER = Duration.ofMillis(15);

    /** The time for each guest while the hypervisor's service has to compete for the processors. */
    private static final Duration EACH_IF_SATURATED = Duration.ofMillis(120);

    private static final double SATURATED = 0.9;

    /** The sequential calls needed to change a guest's state. Each takes about as long as polling all guests. */
    private static final int CALLS = 3;

    /**
     * The last measured time to pause or turn off guests.
     *
     * @param guests how many guests; at least 1
     */
    public record Measured(int guests, Duration time) {
        /** Extrapolates to more guests and a busier host. */
        private Duration of(int now) {
            return Duration.ofNanos(time.toNanos() * 3 / 2 + FURTHER.toNanos() * Math.max(0, now - guests));
        }
    }

    /**
     * Estimates the time. Measurements also apply to a host without guests, which may be about to start one.
     *
     * @param guests how many guests are running on the host
     * @param paused the last measurement of pausing, if any
     * @param turnedOff the last measurement of turning off, if any
     */
    public static ReleaseTime of(int guests, Optional<Measured> paused, Optional<Measured> turnedOff) {
        int all = Math.max(1, guests);
        Duration usual = guests == 0 ? Duration.ZERO : FIRST.plusNanos(FURTHER.toNanos() * (guests - 1));
        return new ReleaseTime(
                paused.map(last -> last.of(all)).orElse(usual),
                turnedOff.map(last -> last.of(all)).orElse(Duration.ZERO));
    }

    /**
     * Returns how long before a promise expires to turn off guests that are still running. This is the time needed
     * beyond what other nodes wait after expiry.
     *
     * @param room the time the promise leaves for self-fencing
     */
    Duration early(LeaseTerms terms, Duration room) {
        // The shortest leases leave no room at all, and the deadline must not come after the promise has expired.
        return TimeOrder.longer(Duration.ZERO, TimeOrder.shorter(overrun(terms), room.minus(terms.pauseBefore())));
    }

    /**
     * Returns how long before the turn-off pausing begins. The guard steps in for the agent half of {@code pauseBefore}
     * later. A host that has just become slow still rides out half a blip: it would otherwise pause its guests at the next
     * hiccup, and the turn-off is in time either way.
     */
    Duration lead(LeaseTerms terms, Duration room) {
        Duration left = room.minus(early(terms, room));
        // A promise from before the terms grew allows a shorter blip than they do.
        Duration blip = TimeOrder.shorter(terms.blip(), room.minus(terms.pauseBefore()));
        Duration spared = TimeOrder.longer(
                Duration.ZERO, Duration.ofNanos(blip.toNanos() / 2).minus(twoRenewals(terms)));
        return TimeOrder.shorter(
                TimeOrder.shorter(lead(terms), left), TimeOrder.longer(terms.pauseBefore(), left.minus(spared)));
    }

    /** Returns by how much turning off takes longer than other nodes wait after expiry. */
    public Duration overrun(LeaseTerms terms) {
        return TimeOrder.longer(Duration.ZERO, turningOff.minus(terms.killTime()));
    }

    /** Returns how long before the turn-off pausing must begin. */
    public Duration lead(LeaseTerms terms) {
        return TimeOrder.longer(
                terms.pauseBefore(),
                pausing.plus(Duration.ofNanos(terms.pauseBefore().toNanos() / 2)));
    }

    private static Duration twoRenewals(LeaseTerms terms) {
        return terms.renewEvery().plus(terms.renewEvery());
    }

    /** Returns the time a promise leaves for self-fencing, after allowing for two failed renewals. */
    public static Duration room(Duration promised, LeaseTerms terms) {
        return promised.minus(twoRenewals(terms));
    }

    /** Adjusts for a host that currently takes this long to list its guests, and will be as slow to pause them. */
    public ReleaseTime busy(Duration poll) {
        return pausing.isZero() ? this : new ReleaseTime(pausing.plusNanos(poll.toNanos() * CALLS), turningOff);
    }

    /**
     * Adjusts for the load of the host's processors. Polls do not reveal it, because a scheduler serves one short call
     * promptly and delays a burst of them.
     *
     * @param load from 0 to 1; negative if unknown
     */
    public ReleaseTime underLoad(double load, int guests) {
        return load >= SATURATED ? orLonger(new ReleaseTime(EACH_IF_SATURATED.multipliedBy(guests), turningOff)) : this;
    }

    /** Returns the maximum of each component. */
    public ReleaseTime orLonger(ReleaseTime other) {
        return new ReleaseTime(
                TimeOrder.longer(pausing, other.pausing), TimeOrder.longer(turningOff, other.turningOff));
    }

    /** Returns the promise length with which the host begins to pause no earlier than others; at least {@code duration}. */
    public Duration lease(LeaseTerms terms) {
        return terms.pausesAfter().plus(lead(terms)).plus(overrun(terms));
    }

    /** Returns whether a lease of the usual length leaves the host time to self-fence. */
    public boolean fits(LeaseTerms terms) {
        return lead(terms).plus(overrun(terms)).compareTo(room(terms.duration(), terms)) <= 0;
    }
}
