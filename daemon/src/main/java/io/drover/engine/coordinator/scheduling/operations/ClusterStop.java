package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.StopOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.SignsOfLife;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stops the whole cluster, and starts it again when its hosts have restarted. The request marks the nodes that are in
 * service as leaving. That closes them, and each loses the mark when it joins anew, so nothing else has to be stored.
 * The VMs are still meant to run.
 */
public final class ClusterStop {
    /**
     * Hosts boot at different speeds. The first ones wait this long for the rest, so that VMs start where they were.
     */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** A battery lasts no longer. A host that is still on this long after another has restarted has mains power. */
    private static final Duration OUTLASTED = Duration.ofMinutes(15);

    private ClusterStop() {}

    public static void advance(Round round) {
        if (!round.isStopped() || NodeStates.isSettling(round.view())) {
            return;
        }
        Operation stop = round.view().clusterStop().orElseThrow();
        if (stop.cancelRequested()) {
            end(round, stop, OperationState.CANCELLED, "the cluster starts again, as requested");
        } else if (areHostsBack(round.view())) {
            end(round, stop, OperationState.COMPLETED, "the cluster starts again, because its hosts have restarted");
        } else {
            shutDown(round, stop);
        }
    }

    /**
     * Returns the VMs that a stop has to shut down: all that some node may run, unless they are saved or only watched.
     */
    public static List<VmRecord> running(ClusterView view) {
        return view.vms().values().stream()
                .filter(vm ->
                        !(vm.phase() instanceof Phase.Stopped) && !vm.spec().isWatched())
                .filter(vm -> !Reports.isKeptSaved(view, vm))
                .toList();
    }

    private static boolean areHostsBack(ClusterView view) {
        List<NodeView> hosts = view.nodes().values().stream()
                .filter(node -> !node.record().witness())
                .toList();
        Optional<Instant> lastReturn = hosts.stream()
                .filter(node -> node.record().mode() == NodeMode.ACTIVE && NodeStates.isMember(node.record()))
                .map(node -> SignsOfLife.knownSince(node, view))
                .max(Comparator.naturalOrder());
        if (lastReturn.isEmpty()) {
            return false;
        }
        // A marked host that still reports has not been off, so the power may yet fail.
        List<NodeView> stillOn = hosts.stream()
                .filter(node -> node.record().mode() == NodeMode.LEAVING && Reports.isHeard(view, node.id()))
                .toList();
        if (!stillOn.isEmpty()) {
            return stillOn.stream().noneMatch(ClusterStop::isGoing)
                    && !view.now().isBefore(lastReturn.get().plus(OUTLASTED));
        }
        boolean areAllUp = view.nodes().values().stream()
                .noneMatch(node -> node.record().mode() == NodeMode.LEAVING || NodeStates.isComingUp(node, view));
        return areAllUp || !view.now().isBefore(view.since().plus(PATIENCE));
    }

    private static void shutDown(Round round, Operation stop) {
        ClusterView view = round.view();
        List<VmRecord> running = running(view).stream()
                .map(vm -> round.vm(vm.id()).orElseThrow())
                // One that cannot be stopped must not keep the others running until the power fails.
                .filter(vm -> !vm.failed() && vm.phase().nodes().stream().anyMatch(node -> Reports.isHeard(view, node)))
                .toList();
        boolean isUrgent = stop.isPastDeadline(view.now().plus(view.settings().shutdownTimeout()));
        Set<VmRecord> due = new LinkedHashSet<>(isUrgent ? running : StopOrder.first(running));
        running.stream().filter(vm -> isHostGoing(view, vm)).forEach(due::add);
        for (VmRecord vm : due) {
            if (vm.phase() instanceof Phase.Assigned assigned) {
                round.put(vm.stopped(assigned.owner()));
            } else if (vm.phase() instanceof Phase.Placed placed
                    && vm.stopRequest().filter(StopRequest::isUrgent).isEmpty()) {
                round.put(
                        vm.withStopRequest(new StopRequest(stop.id(), StopRequest.Way.URGENT))
                                .withDrainedFrom(Optional.of(placed.owner())),
                        Reason.of(Severity.INFO, EventKind.VM, vm.id(), "is shut down, because the cluster stops")
                                .in(stop.id()));
            }
        }
    }

    private static boolean isHostGoing(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(view::node)
                .filter(ClusterStop::isGoing)
                .isPresent();
    }

    private static boolean isGoing(NodeView host) {
        return host.report().filter(said -> said.health().isLeaving()).isPresent();
    }

    private static void end(Round round, Operation stop, OperationState state, String text) {
        round.put(
                stop.ended(state, round.view().now(), text),
                Reason.of(Severity.INFO, EventKind.OPERATION, stop.id(), text).in(stop.id()));
    }
}
