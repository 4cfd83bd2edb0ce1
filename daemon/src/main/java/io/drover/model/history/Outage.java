package io.drover.model.history;

import io.drover.model.Labelled;
import io.drover.model.TimeOrder;
import io.drover.model.event.OutageCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A time in which a VM was down by nobody's wish.
 *
 * @param until empty while it lasts
 * @param cause the first one
 * @param host where it began; may be empty
 * @param backOn where the VM worked again; empty if that is not known
 */
public record Outage(
        String vm,
        Instant since,
        Optional<Instant> until,
        OutageCause cause,
        String host,
        Ending ending,
        String backOn) {
    /** How an outage has ended. */
    public enum Ending implements Labelled {
        /** The VM is still down. */
        NONE,
        /** The VM works again. */
        RECOVERED,
        /** Somebody has stopped the VM, so it is no longer meant to run. */
        STOPPED,
        /** The VM has left the cluster. */
        REMOVED,
        /** Nobody has seen the VM since. */
        UNKNOWN
    }

    /** Returns how far a time lies outside this outage; zero if it is within. */
    public Duration distanceTo(Instant time) {
        Duration early = Duration.between(time, since);
        Duration late = until.map(end -> Duration.between(end, time)).orElse(Duration.ZERO);
        return TimeOrder.longer(Duration.ZERO, TimeOrder.longer(early, late));
    }
}
