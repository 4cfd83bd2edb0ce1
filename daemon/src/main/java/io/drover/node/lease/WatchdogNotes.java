package io.drover.node.lease;

import io.drover.engine.agent.Timeouts;
import io.drover.engine.lease.Drift;
import io.drover.engine.lease.LeaseHolder;
import io.drover.engine.watchdog.Deadlines;
import io.drover.model.node.LeaseState;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.watchdog.WatchdogPage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Publishes lease information to the watchdog process, and reads what the watchdog process has done. */
final class WatchdogNotes {
    private final WatchdogPage page;

    /** Confined to the lease's loop. */
    private long knownExtension;

    WatchdogNotes(WatchdogPage page) {
        this.page = page;
    }

    /** Publishes the terms that determine how long the watchdog process may feed a watchdog. */
    void terms(LeaseTerms terms) {
        Duration shortest = new Drift(terms.driftPpm()).shortest(terms.duration());
        page.setTerms(terms.killTime(), shortest.minus(terms.renewEvery().multipliedBy(2)));
        page.standIn().setRenewEvery(terms.renewEvery());
    }

    /** Returns the deadlines if the watchdog process has postponed them. The next {@link #end} must include them. */
    Optional<Deadlines> takeExtension() {
        knownExtension = page.standIn().lastExtension();
        return page.standIn().extended();
    }

    /**
     * Publishes the deadlines. Once the lease is long expired, the agent gets some time to save paused guests.
     *
     * @return false if nothing was published, because the agent has hung since {@link #takeExtension}, and would cancel
     *     the renewals that the watchdog process has made meanwhile
     */
    boolean end(LeaseHolder holder, LeaseMoments latest, LongSupplier nanos) {
        if (!latest.exists()) {
            return true;
        }
        // An agent that has no incarnation yet passes on the lease of the last one.
        long incarnation = holder.incarnation() == 0 ? incarnation() : holder.incarnation();
        Deadlines end = deadlines(incarnation, latest, holder.terms());
        boolean isSaving = latest.state(nanos.getAsLong()) == LeaseState.GIVEN_UP;
        Optional<Deadlines> replaced = page.read().filter(before -> before.incarnation() != incarnation);
        boolean isWritten = page.writeIf(
                isSaving ? end.clearingLater(Timeouts.SAVING) : end,
                () -> page.standIn().lastExtension() == knownExtension);
        // The clock is read after the write, because this process may have hung in it.
        replaced.filter(before -> isWritten && nanos.getAsLong() - before.killAt() < 0)
                .ifPresent(before -> page.noteSuccession(before.incarnation(), incarnation));
        return isWritten;
    }

    private static Deadlines deadlines(long incarnation, LeaseMoments moments, LeaseTerms terms) {
        long grace = terms.watchdogDelay().toNanos();
        return new Deadlines(
                incarnation, moments.pausesAt() + grace, moments.endsAt(), moments.givesUpAt() + 2 * grace);
    }

    /** Returns the incarnation whose lease the watchdog process goes by, or 0 if it was told of none. */
    long incarnation() {
        return page.read().map(Deadlines::incarnation).orElse(0L);
    }

    /** Returns the lease that an earlier agent last told the watchdog process about. */
    LeaseMoments inherited(LeaseTerms terms) {
        return page.read().map(found -> LeaseMoments.of(found, terms)).orElse(LeaseMoments.NONE);
    }
}
