package io.drover.engine.lease;

import io.drover.model.LeaseTerms;
import io.drover.model.TimeOrder;
import java.time.Duration;
import java.util.Optional;

/**
 * How long a host needs to let go of all guests that it has now. One that needs longer than usual begins that much earlier.
 * If a lease does not leave so much time, it asks its voters for longer promises, and others wait that much longer for it.
 *
 * @param pausing until all of them stand still
 * @param turningOff until all of them are gone that could not be paused; zero: as long as the cluster's settings say
 */
public record ReleaseTime(Duration pausing, Duration turningOff) {
    /** Of a host that never has guests. */
    public static final ReleaseTime NONE = new ReleaseTime(Duration.ZERO, Duration.ZERO);

    /** What a hypervisor takes to change the state of one guest, as long as nothing else is known. */
    private static final Duration FIRST = Duration.ofMillis(500);

    /** What each further guest adds at the most: they are asked at once, but the host has only so many processors. */
    private static final Duration FURTHER = Duration.ofMillis(15);

    /** Calls that changing a guest's state takes one after another, each about as long as a look at all guests. */
    private static final int CALLS = 3;

    /**
     * What letting go took last.
     *
     * @param guests of how many, from 1
     */
    public record Measured(int guests, Duration time) {
        /** For more guests than that, and on a host that is busier than then. */
        private Duration of(int now) {
            return time.multipliedBy(3).dividedBy(2).plus(FURTHER.multipliedBy(Math.max(0, now - guests)));
        }
    }

    /**
     * Estimates the time. What was measured counts for a host without guests, too: it may be about to start one.
     *
     * @param guests that execute on the host now
     * @param paused what pausing took last; empty if nothing was measured
     * @param turnedOff what turning off took last; empty if nothing was measured
     */
    public static ReleaseTime of(int guests, Optional<Measured> paused, Optional<Measured> turnedOff) {
        int all = Math.max(1, guests);
        Duration usual = guests == 0 ? Duration.ZERO : FIRST.plus(FURTHER.multipliedBy(guests - 1L));
        return new ReleaseTime(
                paused.map(last -> last.of(all)).orElse(usual),
                turnedOff.map(last -> last.of(all)).orElse(Duration.ZERO));
    }

    /**
     * How long before the end of a promise guests have to be turned off that still execute, beyond what others wait for
     * after the end.
     *
     * @param room what the promise leaves for letting go
     */
    Duration early(LeaseTerms terms, Duration room) {
        return TimeOrder.shorter(overrun(terms), room.minus(terms.pauseBefore()));
    }

    /** How long before that the pausing begins. The guard acts half of {@code pauseBefore} later, in the agent's place. */
    Duration lead(LeaseTerms terms, Duration room) {
        return TimeOrder.shorter(lead(terms), room.minus(early(terms, room)));
    }

    private Duration overrun(LeaseTerms terms) {
        return TimeOrder.longer(Duration.ZERO, turningOff.minus(terms.killTime()));
    }

    private Duration lead(LeaseTerms terms) {
        return TimeOrder.longer(
                terms.pauseBefore(),
                pausing.plus(Duration.ofNanos(terms.pauseBefore().toNanos() / 2)));
    }

    private static Duration twoRenewals(LeaseTerms terms) {
        return terms.renewEvery().plus(terms.renewEvery());
    }

    /** What a promise of a length leaves for letting go: two renewals may fail before. */
    public static Duration room(Duration promised, LeaseTerms terms) {
        return promised.minus(twoRenewals(terms));
    }

    /** On a host that takes so long at present to tell of its guests: it is as slow in letting go of them. */
    public ReleaseTime busy(Duration look) {
        return pausing.isZero() ? this : new ReleaseTime(pausing.plus(look.multipliedBy(CALLS)), turningOff);
    }

    /** Whichever is longer, of both parts. */
    ReleaseTime orLonger(ReleaseTime other) {
        return new ReleaseTime(
                TimeOrder.longer(pausing, other.pausing), TimeOrder.longer(turningOff, other.turningOff));
    }

    /** How long voters have to promise for, so that the host lets go in time; {@code duration} unless it needs more. */
    public Duration lease(LeaseTerms terms) {
        return TimeOrder.longer(
                terms.duration(), overrun(terms).plus(lead(terms)).plus(twoRenewals(terms)));
    }
}
