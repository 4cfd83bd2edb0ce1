package io.drover.engine.agent;

import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Derives how old the data of a host's replicas can be. Hyper-V says only when the last copy arrived, and its data is older.
 * Without a backlog, that copy was begun after the one before it had arrived. Not thread-safe.
 */
public final class ReplicaArrivals {
    private final Map<String, Arrival> last = new HashMap<>();

    /** {@code at} is by the host's clock, and {@code safeUntil} by the agent's. */
    private record Arrival(Instant at, Optional<Instant> safeUntil) {}

    /** Returns a survey's copies with their {@link Replication#dataAge}. Call it as soon as there is a new survey. */
    public Map<String, Replication> withDataAges(Map<String, Replication> copies, Instant now) {
        Map<String, Replication> result = new HashMap<>(copies);
        result.replaceAll(
                (guid, copy) -> copy.withDataAge(observe(guid, copy, now).map(until -> Duration.between(until, now))));
        // A node that has rejoined lists no copies until its next survey.
        if (!copies.isEmpty()) {
            last.keySet().retainAll(copies.keySet());
        }
        return result;
    }

    private Optional<Instant> observe(String guid, Replication copy, Instant now) {
        if (copy.role() != ReplicationRole.STANDBY || copy.arrivedAt().isEmpty()) {
            return Optional.empty();
        }
        Instant at = copy.arrivedAt().get();
        Arrival before = last.get(guid);
        if (before != null && before.at().equals(at)) {
            return before.safeUntil();
        }
        Optional<Instant> safeUntil = Optional.ofNullable(before)
                .map(earlier -> Duration.between(earlier.at(), at))
                .filter(gap -> isRegular(gap, copy.interval()))
                .flatMap(gap -> copy.age().map(age -> now.minus(age).minus(gap)));
        last.put(guid, new Arrival(at, safeUntil));
        return safeUntil;
    }

    /** A copy that comes much too late or too early is a sign of a backlog. */
    private static boolean isRegular(Duration gap, Duration interval) {
        return gap.minus(interval).abs().compareTo(interval.dividedBy(2)) <= 0;
    }
}
