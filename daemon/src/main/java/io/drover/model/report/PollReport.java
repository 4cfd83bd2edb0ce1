package io.drover.model.report;

import io.drover.model.VmId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * How current the guest states in a node's report are. Only the availability history uses it.
 *
 * @param age the time since the last successful poll of the hypervisor
 * @param at when that poll began, on the agent's own clock; empty before the first
 * @param unconfirmed guests that are reported as running, although that poll did not find them working
 */
public record PollReport(Duration age, Optional<Instant> at, List<VmId> unconfirmed) {
    public static final PollReport CURRENT = new PollReport(Duration.ZERO, Optional.empty(), List.of());

    public PollReport {
        unconfirmed = List.copyOf(unconfirmed);
    }

    /** Returns when the report was sent, on the agent's own clock. */
    public Optional<Instant> sentAt() {
        return at.map(poll -> poll.plus(age));
    }
}
