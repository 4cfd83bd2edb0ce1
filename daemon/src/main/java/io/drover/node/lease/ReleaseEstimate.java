package io.drover.node.lease;

import io.drover.engine.lease.ReleaseTime;
import io.drover.model.TimeOrder;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.guard.GuardPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Estimates how long this host needs to pause or turn off its current guests, from what its agents and guards have
 * measured since boot. Runs on the lease's loop.
 */
public final class ReleaseEstimate {
    /** How long a host gets no VMs after one slow measurement, which may just reflect a busy moment. */
    private static final Duration CLOSED_FOR = Duration.ofMinutes(5);

    private final GuardPage page;
    private int guests;
    private double processorLoad;
    private Duration slowestLook = Duration.ZERO;
    private Duration lastLook = Duration.ZERO;
    private Optional<Long> lastTurn = Optional.empty();

    /** The longest time between two turns of an agent that does not stall. */
    private Duration turn = Duration.ZERO;

    /** For how long the agent has stood still since the last poll ended. */
    private Duration stall = Duration.ZERO;

    /** When the agent's last stall ended. */
    private Optional<Long> stalledUntil = Optional.empty();

    /** The latest measurements, including the guard's, and when they were first seen here. */
    private List<GuardPage.Taken> known = List.of();

    private long knownSince;

    /** Creates an estimate that assumes this many guests until they are polled. */
    ReleaseEstimate(GuardPage page, int guests) {
        this.page = page;
        this.guests = guests;
    }

    /**
     * Records the number of running guests.
     *
     * @param poll how long the poll took
     */
    void guestsAre(int number, Duration poll) {
        guests = number;
        // A slow poll fades gradually, because more may follow.
        Duration faded = Duration.ofNanos(slowestLook.toNanos() * 7 / 8);
        Duration own = poll.minus(stall);
        // A stall that is shorter than a turn goes unnoticed. So one poll that is slow by as little proves nothing.
        slowestLook = TimeOrder.longer(own.compareTo(turn) < 0 ? TimeOrder.shorter(own, lastLook) : own, faded);
        lastLook = own;
        stall = Duration.ZERO;
    }

    /**
     * Notes a turn of the lease's loop. A poll that spans a stall of the agent says nothing about the hypervisor.
     *
     * @param usual the longest time between two turns
     */
    void agentRuns(long nowNanos, Duration usual) {
        Duration gap = Duration.ofNanos(nowNanos - lastTurn.orElse(nowNanos));
        if (gap.compareTo(usual) > 0) {
            stall = gap;
            stalledUntil = Optional.of(nowNanos);
        }
        turn = usual;
        lastTurn = Optional.of(nowNanos);
    }

    /** Records the load of the processors that the hypervisor's service uses: from 0 to 1, or negative if unknown. */
    public void processorLoadIs(double load) {
        processorLoad = load;
    }

    /** Records the time taken to pause a batch of guests. */
    void pausingTook(GuardPage.Taken taken) {
        if (!spansStall(taken)) {
            page.setHolding(taken);
        }
    }

    /** Records the time taken to turn off a batch of guests. */
    void turningOffTook(GuardPage.Taken taken) {
        if (!spansStall(taken)) {
            page.setKilling(taken);
        }
    }

    /** Such a time is not the hypervisor's, and would have all guests paused early. */
    private boolean spansStall(GuardPage.Taken taken) {
        return stalledUntil
                .filter(until -> lastTurn.orElseThrow() - until < taken.time().toNanos())
                .isPresent();
    }

    /** Returns the current estimate. */
    ReleaseTime now() {
        return measured().underLoad(processorLoad, guests).busy(slowestLook);
    }

    /**
     * Returns whether the lease leaves too little time to self-fence. Slow polls are ignored, or hosts that were busy
     * together would all close and leave nowhere for their VMs. So are measurements that are several minutes old or had
     * more than twice as many guests.
     *
     * @param nowNanos monotonic time from any fixed origin
     */
    boolean isTooLongFor(LeaseTerms terms, long nowNanos) {
        List<GuardPage.Taken> last = new ArrayList<>(2);
        page.holding().ifPresent(last::add);
        page.killing().ifPresent(last::add);
        if (!last.equals(known)) {
            known = last;
            knownSince = nowNanos;
        }
        boolean isMeasured = !last.isEmpty()
                && nowNanos - knownSince < CLOSED_FOR.toNanos()
                && last.stream().anyMatch(taken -> taken.guests() <= 2 * guests);
        return isMeasured && !measured().fits(terms);
    }

    /** Returns the estimate by the measurements and the number of guests alone. */
    ReleaseTime measured() {
        return ReleaseTime.of(guests, measured(page.holding()), measured(page.killing()));
    }

    private static Optional<ReleaseTime.Measured> measured(Optional<GuardPage.Taken> taken) {
        return taken.map(last -> new ReleaseTime.Measured(last.guests(), last.time()));
    }
}
