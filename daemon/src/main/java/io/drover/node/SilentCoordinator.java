package io.drover.node;

import io.drover.model.NodeId;
import io.drover.model.node.LeaseState;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Replaces a silent coordinator without waiting for its session to expire. Silent means that it answers no reports and
 * this node, as a voter, has not seen its agent renew the lease. Runs on the node's loop.
 */
final class SilentCoordinator {
    private static final Duration POLL_EVERY = Duration.ofMillis(250);

    /** Gives the successor time before the next attempt. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final NodeId self;
    private final Loop loop;
    private final LeaseParts lease;
    private final Neighbours neighbours;
    private final CoordinatorSeat seat;
    private final Supplier<Duration> timeout;
    private Optional<NodeId> watched = Optional.empty();

    /** Empty until the coordinator first answers; it may not be reachable or know this node yet. */
    private Optional<Instant> answeredAt = Optional.empty();

    /**
     * Creates the watch for a node that can be the coordinator.
     *
     * @param timeout how long the coordinator may be silent
     */
    SilentCoordinator(
            NodeId self,
            Loop loop,
            LeaseParts lease,
            Neighbours neighbours,
            CoordinatorSeat seat,
            Supplier<Duration> timeout) {
        this.self = self;
        this.loop = loop;
        this.lease = lease;
        this.neighbours = neighbours;
        this.seat = seat;
        this.timeout = timeout;
    }

    void start() {
        loop.every(POLL_EVERY, this::poll);
    }

    /** Records that the coordinator answered a report. */
    void answered() {
        answeredAt = Optional.of(loop.instant());
    }

    private void poll() {
        Optional<NodeId> coordinator = neighbours.coordinator();
        if (!coordinator.equals(watched) || seat.epoch().isPresent()) {
            watched = coordinator;
            answeredAt = Optional.empty();
            return;
        }
        boolean isSilent = answeredAt
                .filter(at -> at.plus(timeout.get()).isBefore(loop.instant()))
                .isPresent();
        // A node without a lease is more likely to be the one that is cut off.
        if (isSilent && lease.keeper().state() == LeaseState.HELD) {
            coordinator.filter(this::renewsNoMore).ifPresent(silent -> {
                answeredAt = Optional.of(loop.instant().plus(AGAIN));
                seat.replace(silent);
            });
        }
    }

    /** Only a voter that has seen an earlier renewal can tell. */
    private boolean renewsNoMore(NodeId node) {
        return lease.localVoter().voters().members().contains(self)
                && lease.localVoter().renewals().stream()
                        .filter(seen -> seen.node().equals(node))
                        .anyMatch(
                                seen -> seen.note().isByWatchdog() || seen.age().compareTo(timeout.get()) > 0);
    }
}
