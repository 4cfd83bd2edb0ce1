package io.drover.model.report;

import java.time.Duration;

/**
 * What only an agent knows about the time that a failover from or to its host would take.
 *
 * @param lease the length of the lease that it asks for, which grows with its number of VMs; zero if unknown
 * @param canFenceCoordinator whether it has a fencing device for the coordinator's host. The coordinator knows only
 *     the devices of other hosts
 */
public record FailoverFacts(Duration lease, boolean canFenceCoordinator, StorageFacts storage) {
    public static final FailoverFacts UNKNOWN = new FailoverFacts(Duration.ZERO, false, StorageFacts.UNKNOWN);
}
