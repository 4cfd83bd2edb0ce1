package io.drover.model.report;

import io.drover.model.VmId;
import java.time.Duration;
import java.util.List;

/**
 * How current the guest states in a node's report are. Only the availability history uses it.
 *
 * @param age the time since the last successful poll of the hypervisor
 * @param unconfirmed guests that are reported as running, although that poll did not find them working
 */
public record PollReport(Duration age, List<VmId> unconfirmed) {
    /** Also assumed for agents up to version 0.4.0. */
    public static final PollReport CURRENT = new PollReport(Duration.ZERO, List.of());

    public PollReport {
        unconfirmed = List.copyOf(unconfirmed);
    }
}
