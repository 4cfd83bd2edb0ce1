package io.drover.api.history;

import io.drover.model.Labelled;
import io.drover.model.event.OutageCause;

/**
 * Why a VM does not count as up.
 *
 * @param host where the VM was; may be empty
 */
record DownReason(OutageCause cause, String host) {
    static final DownReason UNKNOWN = new DownReason(OutageCause.UNSEEN, "");

    /** A cause that only a newer version knows is read as unknown time. */
    static DownReason of(String label, String host) {
        return Labelled.find(OutageCause.class, label)
                .filter(cause -> cause != OutageCause.UNSEEN)
                .map(cause -> new DownReason(cause, host))
                .orElse(UNKNOWN);
    }

    boolean isUnknown() {
        return cause == OutageCause.UNSEEN;
    }
}
