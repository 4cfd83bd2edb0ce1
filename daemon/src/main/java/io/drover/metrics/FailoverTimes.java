package io.drover.metrics;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.metrics.FencingMetrics.Part;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Times failovers from the views of one coordinator term. Failovers that began earlier are skipped, because their start
 * time is unknown. Runs on the event loop.
 */
final class FailoverTimes {
    private final FencingMetrics metrics;
    private final Map<NodeId, Fencing> fencing = new TreeMap<>();
    private final Map<VmId, Lost> lost = new TreeMap<>();
    private boolean hasPolled;

    /** A node that is being fenced, and since when. */
    private record Fencing(long incarnation, Instant since) {}

    /** A VM whose node is fenced, and since when. */
    private record Lost(NodeId node, Instant since) {}

    FailoverTimes(FencingMetrics metrics) {
        this.metrics = metrics;
    }

    /** Starts a new term. */
    void begin() {
        fencing.clear();
        lost.clear();
        hasPolled = false;
    }

    /** Updates the measurements from the current view. */
    void poll(ClusterView view) {
        view.nodes().values().forEach(node -> poll(node, view));
        lost.keySet().retainAll(view.vms().keySet());
        List.copyOf(lost.keySet())
                .forEach(vm -> poll(Objects.requireNonNull(view.vms().get(vm)), view));
        hasPolled = true;
    }

    private void poll(NodeView node, ClusterView view) {
        NodeId id = node.id();
        long incarnation = node.record().incarnation();
        FencingState state = node.record().fencing();
        Optional<Fencing> begun = Optional.ofNullable(fencing.get(id)).filter(old -> old.incarnation == incarnation);
        if (state == FencingState.FENCING && begun.isEmpty() && hasPolled) {
            fencing.put(id, new Fencing(incarnation, view.now()));
            metrics.took(Part.DETECTION, Duration.between(SignsOfLife.lastOrKnown(node, view), view.now()));
        } else if (state == FencingState.FENCED && begun.isPresent()) {
            fencing.remove(id);
            metrics.took(Part.PROOF, Duration.between(begun.get().since, view.now()));
            view.vms().on(id).stream()
                    .filter(vm -> vm.desired() == DesiredState.RUNNING)
                    .forEach(vm -> lost.put(vm.id(), new Lost(id, view.now())));
        } else if (state != FencingState.FENCING) {
            fencing.remove(id);
        }
    }

    /** Stops tracking a VM that now runs elsewhere or is no longer meant to run. */
    private void poll(VmRecord vm, ClusterView view) {
        Optional<Lost> since = Optional.ofNullable(lost.get(vm.id()));
        if (since.isEmpty()) {
            return;
        }
        boolean runs = vm.phase() instanceof Phase.Placed placed
                && !placed.owner().equals(since.get().node)
                && Reports.isRunningOn(view, vm.id(), placed.owner());
        if (runs) {
            metrics.took(Part.START, Duration.between(since.get().since, view.now()));
        }
        if (runs || vm.desired() != DesiredState.RUNNING) {
            lost.remove(vm.id());
        }
    }
}
