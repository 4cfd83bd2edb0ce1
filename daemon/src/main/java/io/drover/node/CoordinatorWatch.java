package io.drover.node;

import io.drover.model.LeaseState;
import io.drover.model.NodeId;
import io.drover.model.RenewalSeen;
import io.drover.node.port.Loop;
import io.drover.node.seat.CoordinatorSeat;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Has another node coordinate when the one that does is silent, instead of waiting for the end of its session: it answers no
 * reports, and this node has not seen it renew its lease as a voter. On the node's loop.
 */
final class CoordinatorWatch {
    private static final Duration LOOK_EVERY = Duration.ofMillis(250);

    /** Whoever takes its place needs a moment before this is tried again. */
    private static final Duration AGAIN = Duration.ofSeconds(1);

    private final NodeId self;
    private final Loop loop;
    private final LeaseParts lease;
    private final Neighbours neighbours;
    private final CoordinatorSeat seat;
    private final Supplier<Duration> patience;
    private Optional<NodeId> watched = Optional.empty();

    /** Empty before it has answered at all: it may not be reached yet, nor this node be known to it. */
    private Optional<Instant> answeredAt = Optional.empty();

    /**
     * Of a node that may coordinate itself.
     *
     * @param patience for how long the coordinator may be silent
     */
    CoordinatorWatch(
            NodeId self,
            Loop loop,
            LeaseParts lease,
            Neighbours neighbours,
            CoordinatorSeat seat,
            Supplier<Duration> patience) {
        this.self = self;
        this.loop = loop;
        this.lease = lease;
        this.neighbours = neighbours;
        this.seat = seat;
        this.patience = patience;
    }

    void start() {
        loop.every(LOOK_EVERY, this::look);
    }

    /** The coordinator has answered a report. */
    void answered() {
        answeredAt = Optional.of(loop.instant());
    }

    private void look() {
        Optional<NodeId> coordinator = neighbours.coordinator();
        if (!coordinator.equals(watched) || seat.epoch().isPresent()) {
            watched = coordinator;
            answeredAt = Optional.empty();
            return;
        }
        boolean isSilent = answeredAt
                .filter(at -> at.plus(patience.get()).isBefore(loop.instant()))
                .isPresent();
        // Whoever has no lease is more likely to be the one that is cut off.
        if (isSilent && lease.keeper().state() == LeaseState.HELD) {
            coordinator.filter(this::renewsNoMore).ifPresent(silent -> {
                answeredAt = Optional.of(loop.instant().plus(AGAIN));
                seat.replace(silent);
            });
        }
    }

    /** Only a voter can tell, and only if it has seen it before. */
    private boolean renewsNoMore(NodeId node) {
        return lease.desk().voters().members().contains(self)
                && lease.desk().renewals().stream()
                        .filter(seen -> seen.node().equals(node))
                        .map(RenewalSeen::age)
                        .anyMatch(age -> age.compareTo(patience.get()) > 0);
    }
}
