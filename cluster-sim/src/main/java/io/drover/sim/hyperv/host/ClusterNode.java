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

    /** The values of NodeDrainStatus, each with its flag in StatusInformation. */
    enum Drain {
        NONE(0, 0),
        UNDER_WAY(1, 4),
        DONE(2, 8),
        FAILED(3, 16);

        final long code;
        final long flag;

        Drain(long code, long flag) {
            this.code = code;
            this.flag = flag;
        }
    }

    private static final long ISOLATED = 1;
    private static final long QUARANTINED = 2;

    final EmulatedHost host;
    boolean isPaused;
    Drain drain = Drain.NONE;

    /** Whether its host has power, and its cluster service runs. */
    boolean isActive;

    /** Whether somebody has stopped its cluster service since its host booted. */
    boolean isServiceStopped;

    /** When it last went down, until the cluster has dealt with that. */
    Optional<Instant> lostAt = Optional.empty();

    /** Whether it told the other nodes before it last went down. */
    boolean hasLeftInOrder;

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

    long statusInformation() {
        boolean isIsolated = !isActive && !hasLeftInOrder && lostAt.isPresent();
        return drain.flag | (isIsolated ? ISOLATED : 0) | (isQuarantined() ? QUARANTINED : 0);
    }
}
