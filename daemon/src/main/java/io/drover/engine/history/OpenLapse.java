package io.drover.engine.history;

import io.drover.model.event.OutageCause;
import java.time.Instant;

/**
 * A time in which a VM is down or not seen, and which has not ended yet.
 *
 * @param host the host that is blamed; empty if none is
 */
record OpenLapse(Instant since, OutageCause cause, String host) {
    /** Returns whether there is evidence that the guest has stopped. Without any, the lapse is unknown time. */
    boolean isOutage() {
        return cause != OutageCause.UNSEEN;
    }
}
