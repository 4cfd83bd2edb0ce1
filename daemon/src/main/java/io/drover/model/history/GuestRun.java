package io.drover.model.history;

import io.drover.model.event.OutageCause;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A period in which a host saw a guest working without interruption.
 *
 * @param end why it ended; empty if it has not
 * @param host empty in the host's own log
 * @param guestId the guest's identifier in the hypervisor, if it may be a copy of the VM; otherwise empty
 * @param definition with that identifier, and only in the host's own log: the path of the guest's configuration
 * @param bootedAt the host's boot, if the guest was found running after it
 * @param earliestStart how early the guest may have started, if it was found running after a time without polls
 * @param offSince since when the host had seen the guest off, if it did until this run; such a guest has not arrived live
 */
@RecordBuilder
public record GuestRun(
        String vm,
        Instant since,
        Instant until,
        Optional<OutageCause> end,
        String host,
        String guestId,
        String definition,
        Optional<Instant> bootedAt,
        Optional<Instant> earliestStart,
        Optional<Instant> offSince)
        implements VmFact, GuestRunBuilder.With {
    /** Creates a run of the VM itself that has not ended. */
    public static GuestRun of(String vm, String host, Instant since, Instant until) {
        return new GuestRun(
                vm, since, until, Optional.empty(), host, "", "", Optional.empty(), Optional.empty(), Optional.empty());
    }

    public boolean mayBeOfCopy() {
        return !guestId.isEmpty();
    }

    /** Returns this run by a clock that is ahead by so much. */
    public GuestRun shifted(Duration by) {
        return with().since(since.plus(by))
                .until(until.plus(by))
                .bootedAt(bootedAt.map(at -> at.plus(by)))
                .earliestStart(earliestStart.map(at -> at.plus(by)))
                .offSince(offSince.map(at -> at.plus(by)))
                .build();
    }
}
