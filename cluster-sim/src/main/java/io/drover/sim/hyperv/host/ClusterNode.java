package io.drover.sim.hyperv.host;

import io.drover.sim.hyperv.misbehaviour.Misbehaviour;
import java.time.Instant;
import java.util.Optional;

/** A host as its Windows cluster sees it. Not thread-safe. */
final class ClusterNode {
    /** The values of State. */
    enum State {
        UP(0),
        DOWN(1),
        PAUSED(2);

        final long code;

        State(long code) {
            this.code = code;
        }
    }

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

    /** Whether its host has power, and its cluster service runs. */
    boolean isActive;

    /** Whether somebody has stopped its cluster service since its host booted. */
    boolean isServiceStopped;

    /** When it last went down, until the cluster has dealt with that. */
    Optional<Instant> lostAt = Optional.empty();

    ClusterNode(EmulatedHost host) {
        this.host = host;
        this.isActive = host.isUp();
    }

    boolean takesRoles() {
        return isActive && !isPaused && !isQuarantined();
    }

    boolean isQuarantined() {
        return host.has(Misbehaviour.CLUSTER_QUARANTINED);
    }

    boolean canStartService() {
        return host.isUp() && !isServiceStopped && !host.has(Misbehaviour.CLUSTER_SERVICE_FAILS);
    }

    State state() {
        if (!isActive) {
            return State.DOWN;
        }
        return isPaused ? State.PAUSED : State.UP;
    }
}
