package io.drover.model.history;

import java.util.List;

/**
 * The outages of the uptime history, sorted by VM and time.
 *
 * @param unplanned all of them
 * @param ofLostHosts their parts from the loss of a host on, even if the VM was paused or hung before
 */
public record RecordedOutages(List<Outage> unplanned, List<Outage> ofLostHosts) {
    public static final RecordedOutages NONE = new RecordedOutages(List.of(), List.of());

    public RecordedOutages {
        unplanned = List.copyOf(unplanned);
        ofLostHosts = List.copyOf(ofLostHosts);
    }
}
