package io.drover.sim.hyperv.host;

import java.time.Instant;
import java.util.Optional;

/** A host as its Windows cluster sees it. Not thread-safe. */
final class ClusterNode {
    /** The values of NodeDrainStatus. */
    enum Drain {
        NONE(0),
        UNDER_WAY(1),
        DONE(2),
        FAILED(3);

        final long code;

        Drain(long code) {
            this.code = code;
        }
    }

    final EmulatedHost host;
    boolean isPaused;
    Drain drain = Drain.NONE;

    /** When it last lost its power, until the cluster has dealt with that. */
    Optional<Instant> lostAt = Optional.empty();

    ClusterNode(EmulatedHost host) {
        this.host = host;
    }

    boolean takesRoles() {
        return host.isUp() && !isPaused;
    }
}
