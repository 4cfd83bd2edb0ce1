package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.ShutdownRules;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.event.Reason;
import io.drover.model.event.Severity;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.LeftToHypervisor;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.Purpose;
import io.drover.model.text.Summaries;
import io.drover.model.update.DrainPolicy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Drains nodes whose hosts are shutting down. The host goes down regardless, so a highly available VM that cannot
 * migrate live is saved or shut down, and goes on wherever it can. Any other VM that cannot migrate is
 * {@linkplain LeftToHypervisor left to Hyper-V}, or shut down on QEMU. Shutting down a host counts as an
 * explicit request, so this also runs in a disarmed cluster. It takes precedence over a drain that is already running.
 */
public final class ShutdownDrain {
    /** Delay before draining a leaving node again if the last drain left VMs behind. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    private static final String WHY = "its host shuts down";

    private ShutdownDrain() {}

    /** Starts draining the nodes that report they are leaving. In a stopped cluster, VMs have nowhere to go. */
    public static void advance(Round round) {
        if (!round.isStopped()) {
            heard(round.view(), true).forEach(node -> begin(round, node.id()));
        }
    }

    /**
     * Returns nodes to service that are no longer leaving. Runs after all VM assignments, because this write may fail
     * and leave the nodes closed.
     */
    public static void takeBack(Round round) {
        heard(round.view(), false).forEach(node -> {
            callOff(round, node.id());
            if (node.record().mode() == NodeMode.LEAVING && !round.isStopped()) {
                stays(round, round.node(node.id()).orElseThrow());
            }
        });
    }

    private static Stream<NodeView> heard(ClusterView view, boolean isLeaving) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now())
                        && node.report()
                                        .filter(said -> said.health().isLeaving())
                                        .isPresent()
                                == isLeaving);
    }

    private static void begin(Round round, NodeId id) {
        NodeRecord node = round.node(id).orElseThrow();
        // A node that is still in service has only just begun this shutdown.
        Set<VmId> left = node.mode() == NodeMode.ACTIVE ? Set.of() : LeftToHypervisor.on(id, round.operations());
        List<VmRecord> here = round.vms().on(id).stream()
                .filter(vm -> !(left.contains(vm.id()) && LeftToHypervisor.suits(vm)))
                .filter(vm -> isOnOrLeaving(vm, id))
                .filter(vm ->
                        vm.stopRequest().isEmpty() && !vm.spec().isWatched() && !Reports.isKeptSaved(round.view(), vm))
                .toList();
        NodeMode mode = node.mode() == NodeMode.ACTIVE ? NodeMode.LEAVING : node.mode();
        if (!here.isEmpty() && ShutdownRules.drainOf(round, id).isEmpty() && !rests(round, id)) {
            Operation drain = drain(round, id);
            // Whoever requested a drain follows it through the node's record.
            boolean hasRequestedDrain = mode == NodeMode.PAUSED && node.drainStatus() == DrainStatus.IN_PROGRESS;
            round.putTogether(
                    node.withMode(
                            mode,
                            DrainStatus.IN_PROGRESS,
                            hasRequestedDrain ? node.drainOperation() : Optional.of(drain.id()),
                            mode == NodeMode.LEAVING ? WHY : node.reason(),
                            mode == NodeMode.LEAVING ? Operation.SELF : node.actor()),
                    drain,
                    Reason.of(
                                    Severity.INFO,
                                    EventKind.DRAIN_BEGUN,
                                    id,
                                    "is shutting down and is drained of " + Summaries.count(here.size(), "VM"))
                            .in(drain.id()));
        } else if (mode != node.mode()) {
            round.put(
                    node.withMode(mode, DrainStatus.NOT_INITIATED, Optional.empty(), WHY, Operation.SELF),
                    Reason.of(Severity.INFO, EventKind.NODE, id, "is shutting down and takes no more VMs"));
        }
    }

    /** A migration that has begun may not end in time, so it is subject to the shutdown's time limit too. */
    private static boolean isOnOrLeaving(VmRecord vm, NodeId node) {
        return vm.phase() instanceof Phase.Placed
                || (vm.phase() instanceof Phase.Migrating migrating
                        && migrating.source().equals(node));
    }

    private static boolean rests(Round round, NodeId node) {
        Instant now = round.view().now();
        return round.operations().stream()
                .filter(operation ->
                        operation.isForShutdown() && operation.node().equals(Optional.of(node)))
                .flatMap(operation -> operation.finishedAt().stream())
                .anyMatch(end -> Duration.between(end, now).compareTo(PAUSE) < 0);
    }

    private static Operation drain(Round round, NodeId node) {
        return Operation.begun(
                        round.nextOperation(),
                        OperationKind.DRAIN,
                        Purpose.HOST_SHUTDOWN,
                        round.view().now())
                .node(node)
                .reason(WHY)
                .policy(DrainPolicy.DEFAULT.withForce(true))
                .build();
    }

    /** Cancels the shutdown drain of a node that is staying up or has returned. */
    private static void callOff(Round round, NodeId node) {
        round.running().stream()
                .filter(operation -> operation.isForShutdown()
                        && operation.node().equals(Optional.of(node))
                        && !operation.cancelRequested())
                .forEach(operation -> round.put(operation.cancelling()));
    }

    /** Returns a node to service after a cancelled shutdown. Its VMs come back as after a reboot. */
    private static void stays(Round round, NodeRecord node) {
        round.put(
                node.withMode(NodeMode.ACTIVE, node.drainStatus(), node.drainOperation(), "", ""),
                Reason.of(Severity.INFO, EventKind.NODE, node.id(), "is no longer shutting down"));
    }
}
