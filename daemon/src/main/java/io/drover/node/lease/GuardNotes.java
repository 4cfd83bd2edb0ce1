package io.drover.node.lease;

import io.drover.engine.agent.Timeouts;
import io.drover.engine.guard.Deadlines;
import io.drover.engine.lease.Drift;
import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.lease.ReleaseTime;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.guard.GuardPage;
import java.time.Duration;
import java.util.Optional;

/** Publishes lease information to the guard, and reads what the guard has done. */
final class GuardNotes {
    /** A guard looks again as soon as it has an answer, and a large host takes about this long to give one. */
    private static final Duration STILL_FOR = Duration.ofSeconds(1);

    private final GuardPage page;

    /** Confined to the lease's loop. */
    private long knownExtension;

    GuardNotes(GuardPage page) {
        this.page = page;
    }

    /** Publishes the terms that determine how long the guard may feed a watchdog. */
    void terms(LeaseTerms terms) {
        Duration shortest = new Drift(terms.driftPpm()).shortest(terms.duration());
        page.setTerms(terms.killTime(), ReleaseTime.room(shortest, terms));
        page.standIn().setRenewEvery(terms.renewEvery());
    }

    /** Returns the deadlines if the guard has postponed them. The next {@link #end} must include them. */
    Optional<Deadlines> takeExtension() {
        knownExtension = page.standIn().lastExtension();
        return page.standIn().extended();
    }

    /**
     * Publishes the deadlines. Once the lease is long expired, the agent gets some time to save paused guests.
     *
     * @return false if nothing was published, because the agent has hung since {@link #takeExtension}, and would cancel
     *     the renewals that the guard has made meanwhile
     */
    boolean end(LeaseHolder holder, LeaseMoments latest, long now) {
        if (!latest.exists()) {
            return true;
        }
        // An agent that has no incarnation yet passes on the lease of the last one.
        long incarnation = holder.incarnation() == 0 ? incarnation() : holder.incarnation();
        Deadlines end = deadlines(incarnation, latest, holder.terms());
        boolean isSaving = latest.state(now) == LeaseState.GIVEN_UP;
        return page.writeIf(
                isSaving ? end.clearingLater(Timeouts.SAVING) : end,
                () -> page.standIn().lastExtension() == knownExtension);
    }

    private static Deadlines deadlines(long incarnation, LeaseMoments moments, LeaseTerms terms) {
        long grace = grace(terms);
        return new Deadlines(
                incarnation, moments.pausesAt() + grace, moments.endsAt(), moments.givesUpAt() + 2 * grace);
    }

    /** Returns how long the agent has to pause guests before the guard does it instead. */
    static long grace(LeaseTerms terms) {
        return terms.pauseBefore().toNanos() / 2;
    }

    /**
     * Returns whether the guard has just found that no guest runs, and still watches them. It need not once the lease is
     * back, which it hears of before the rest of the agent.
     */
    boolean holdsGuests(long now) {
        long stillAt = page.stillAt();
        return stillAt != 0
                && now - stillAt < STILL_FOR.toNanos()
                && page.read()
                        .filter(told -> stillAt - told.holdAt() >= 0 || now - told.holdAt() < 0)
                        .isPresent();
    }

    /** Returns the incarnation whose lease the guard goes by, or 0 if it was told of none. */
    long incarnation() {
        return page.read().map(Deadlines::incarnation).orElse(0L);
    }

    /** Returns the lease that an earlier agent last told the guard about. */
    LeaseMoments inherited(LeaseTerms terms) {
        return page.read().map(found -> LeaseMoments.of(found, terms)).orElse(LeaseMoments.NONE);
    }
}
