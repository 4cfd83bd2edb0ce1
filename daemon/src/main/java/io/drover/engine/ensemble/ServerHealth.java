package io.drover.engine.ensemble;

import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Notices that a living node's server is a member but does not serve. Nothing replaces such a server, so people must be
 * told. Times come from a clock that never jumps. Only {@link #warning} is thread-safe.
 */
public final class ServerHealth {
    /** A server that serves is asked this often, and any other in every round. */
    private static final Duration ASK_EVERY = Duration.ofSeconds(10);

    /** Longer than a start takes. Meanwhile the loss of another host could stop the cluster, so it is no longer. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    private Instant nextQuestion = Instant.MIN;
    private Optional<Instant> silentSince = Optional.empty();
    private volatile Optional<ProbeStatus> warning = Optional.empty();

    /**
     * Takes a round in which the ensemble has answered and lists the server.
     *
     * @param isServing may take seconds
     */
    public void member(BooleanSupplier isServing, Instant now) {
        if (now.isBefore(nextQuestion)) {
            return;
        }
        if (isServing.getAsBoolean()) {
            nextQuestion = now.plus(ASK_EVERY);
            excuse();
            return;
        }
        silentSince = silentSince.or(() -> Optional.of(now));
        if (warning.isEmpty() && !now.isBefore(silentSince.orElseThrow().plus(GRACE))) {
            // The names of configured probes cannot contain a colon.
            warning = Optional.of(new ProbeStatus(
                    "zookeeper:server",
                    HealthLevel.WARNING,
                    "its ZooKeeper server is not serving requests; see zookeeper/server.log in the data folder",
                    now));
        }
    }

    /** Takes a round in which the server need not serve: it is no member, or the whole ensemble is silent. */
    public void excuse() {
        silentSince = Optional.empty();
        warning = Optional.empty();
    }

    public Optional<ProbeStatus> warning() {
        return warning;
    }
}
