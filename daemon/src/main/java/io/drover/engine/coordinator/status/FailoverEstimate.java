package io.drover.engine.coordinator.status;

import io.drover.model.problem.UnknownWait;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How long a VM would be off if its host failed now. The time that the guest needs to boot is not included.
 *
 * @param fencing from the failure until the host is fenced by the expiry of its lease
 * @param powerFencing replaces {@code fencing} if the host loses power; empty without a working fencing device
 * @param handles the time to close the host's file handles
 * @param queue the wait for dependencies and for a start slot
 * @param start the time to register and start the VM
 * @param unknown the waits that come on top of these parts
 * @param causes what an administrator could change, or should know
 */
public record FailoverEstimate(
        Duration fencing,
        Optional<Duration> powerFencing,
        Duration handles,
        Duration queue,
        Duration start,
        List<UnknownWait> unknown,
        List<DelayCause> causes) {

    public FailoverEstimate {
        unknown = List.copyOf(unknown);
        causes = List.copyOf(causes);
    }

    /** Returns the sum of the parts that can be estimated. */
    public Duration known() {
        return fencing.plus(handles).plus(queue).plus(start);
    }

    /** Returns the whole time, or empty if a part is unknown. */
    public Optional<Duration> total() {
        return unknown.isEmpty() ? Optional.of(known()) : Optional.empty();
    }

    /** Returns {@link #known} for a loss of power that a fencing device reports. */
    public Optional<Duration> knownAfterPowerLoss() {
        return powerFencing.map(known().minus(fencing)::plus);
    }
}
