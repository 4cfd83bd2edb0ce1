package io.drover.engine.ensemble;

import io.drover.model.HealthLevel;
import io.drover.model.ProbeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Notices that a living node's server is a member but does not serve. Nothing replaces such a server, so people must be
 * told. Times come from a clock that never jumps. Only {@link #warning} is thread-safe.
 */
public final class ServerHealth {
    private static final Duration ASK_EVERY = Duration.ofSeconds(10);

    /** Longer than a start or an election takes. */
    private static final Duration GRACE = Duration.ofSeconds(45);

    private Instant askedAt;
    private Instant wellAt;
    private volatile Optional<ProbeStatus> warning = Optional.empty();

    public ServerHealth(Instant now) {
        askedAt = now;
        wellAt = now;
    }

    /**
     * Takes a round in which the ensemble has answered and lists the server.
     *
     * @param isServing asked only every few seconds
     */
    public void member(BooleanSupplier isServing, Instant now) {
        if (now.isBefore(askedAt.plus(ASK_EVERY))) {
            return;
        }
        askedAt = now;
        if (isServing.getAsBoolean()) {
            excuse(now);
        } else if (warning.isEmpty() && !now.isBefore(wellAt.plus(GRACE))) {
            // The names of configured probes cannot contain a colon.
            warning = Optional.of(new ProbeStatus(
                    "zookeeper:server",
                    HealthLevel.WARNING,
                    "its ZooKeeper server does not serve; see zookeeper/server.log in the data folder",
                    now));
        }
    }

    /** Takes a round in which the server need not serve: it is no member, or the whole ensemble is silent. */
    public void excuse(Instant now) {
        wellAt = now;
        warning = Optional.empty();
    }

    public Optional<ProbeStatus> warning() {
        return warning;
    }
}
