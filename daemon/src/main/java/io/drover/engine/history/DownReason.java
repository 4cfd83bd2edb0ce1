package io.drover.engine.history;

import io.drover.model.event.OutageCause;

/**
 * Why a VM does not count as up.
 *
 * @param host where the VM was; may be empty
 */
public record DownReason(OutageCause cause, String host) {
    static final DownReason UNKNOWN = new DownReason(OutageCause.UNSEEN, "");

    /** Unknown time has no host. */
    static DownReason of(OutageCause cause, String host) {
        return cause == OutageCause.UNSEEN ? UNKNOWN : new DownReason(cause, host);
    }

    public boolean isUnknown() {
        return cause == OutageCause.UNSEEN;
    }
}
