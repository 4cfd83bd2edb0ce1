package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.failover.TimeToSave;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.lease.LongPromise;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Estimates the time from a host's failure until it is fenced. Pure. */
final class FencingTimes {
    /** The assumed time for two readings of a fencing device: one raises the suspicion, and one confirms it. */
    private static final Duration DEVICE = Duration.ofSeconds(1);

    /** The assumed time that a new coordinator needs to read the records and hear the voters. */
    private static final Duration ELECTION = Duration.ofSeconds(1);

    private final ClusterView view;
    private final Set<NodeId> faultyDevices;
    private final boolean coordinatorHasDevice;

    FencingTimes(ClusterView view) {
        this.view = view;
        List<NodeView> reporting = view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now()))
                .toList();
        this.faultyDevices = reporting.stream()
                .flatMap(node -> node.report().stream())
                .flatMap(report -> report.health().deviceFaults().keySet().stream())
                .collect(Collectors.toSet());
        // Any other node may become the next coordinator.
        this.coordinatorHasDevice = reporting.stream()
                .filter(node -> !isCoordinator(node))
                .allMatch(node -> node.abilities().failover().canFenceCoordinator());
    }

    /** Returns the time for a host that hangs or crashes. A fencing device does not turn it off before its lease and its {@link TimeToSave} end. */
    Duration byLease(NodeView node) {
        LeaseTerms terms = view.settings().longestLease();
        Duration lease = node.record().mayHoldEarlierLease()
                ? terms.duration().plus(LongPromise.LONGER_MOST)
                : TimeOrder.longer(terms.duration(), node.abilities().failover().lease());
        Duration detection = TimeOrder.longer(view.settings().failover().suspectAfter(), election(node));
        Duration fencing =
                TimeOrder.longer(lease, detection).plus(terms.killTime()).plus(terms.granularity());
        return byDevice(node).isPresent() ? fencing.plus(TimeToSave.of(node, view)) : fencing;
    }

    /** Returns the time for a host that loses power; empty if it has no working fencing device. */
    Optional<Duration> byDevice(NodeView node) {
        boolean hasDevice = isCoordinator(node)
                ? coordinatorHasDevice
                : view.findings().fenceable().contains(node.id());
        return hasDevice && !faultyDevices.contains(node.id())
                ? Optional.of(TimeOrder.longer(view.settings().lease().missedAfter(), election(node))
                        .plus(DEVICE))
                : Optional.empty();
    }

    private Duration election(NodeView node) {
        return isCoordinator(node) ? view.settings().failover().suspectAfter().plus(ELECTION) : Duration.ZERO;
    }

    private boolean isCoordinator(NodeView node) {
        return view.findings().self().equals(Optional.of(node.id()));
    }
}
