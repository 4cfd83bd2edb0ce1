package io.drover.engine.coordinator.scheduling;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.DrainStatus;
import io.drover.model.MoveKind;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.NodeRecord;
import io.drover.model.NodeReport;
import io.drover.model.Operation;
import io.drover.model.OperationKind;
import io.drover.model.Reason;
import io.drover.model.Severity;
import io.drover.model.ShutdownPolicy;
import io.drover.model.Topic;
import io.drover.model.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Empties nodes whose hosts shut down. The host goes whatever becomes of its VMs, so nothing is left behind: what cannot
 * move live is stopped here and started elsewhere, and what nobody else can hold is shut down. Asked for by whoever shuts
 * the host down, so it happens in a disarmed cluster too.
 */
public final class ShutdownDrain {
    /** A drain of a leaving node that ended with something left is followed by another after this long. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    private static final String WHY = "its host shuts down";

    private ShutdownDrain() {}

    /** Begins to empty nodes that say that they leave. */
    public static void advance(Round round) {
        heard(round.view(), true).forEach(node -> begin(round, node.id()));
    }

    /**
     * Takes nodes back that do not leave any more. After all that gives VMs to nodes: it may not get stored, and then they are
     * closed still.
     */
    public static void takeBack(Round round) {
        heard(round.view(), false).forEach(node -> {
            callOff(round, node.id());
            if (node.record().mode() == NodeMode.LEAVING) {
                stays(round, round.node(node.id()).orElseThrow());
            }
        });
    }

    private static Stream<NodeView> heard(ClusterView view, boolean isLeaving) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now())
                        && node.report().filter(NodeReport::isLeaving).isPresent() == isLeaving);
    }

    private static void begin(Round round, NodeId id) {
        NodeRecord node = round.node(id).orElseThrow();
        List<VmRecord> here = round.vms().placedOn(id).stream()
                .filter(vm -> vm.stopRequest().isEmpty())
                .toList();
        NodeMode mode = node.mode() == NodeMode.ACTIVE ? NodeMode.LEAVING : node.mode();
        if (!here.isEmpty() && !isBeingDrained(round, id) && !rests(round, id)) {
            Operation drain = drain(round, id);
            round.putTogether(
                    node.withMode(
                            mode,
                            DrainStatus.IN_PROGRESS,
                            Optional.of(drain.id()),
                            mode == NodeMode.LEAVING ? WHY : node.reason(),
                            mode == NodeMode.LEAVING ? Operation.SELF : node.actor()),
                    drain,
                    Reason.of(
                                    Severity.INFO,
                                    Topic.DRAIN,
                                    id,
                                    "is shutting down and is drained of " + here.size() + " VMs")
                            .in(drain.id()));
        } else if (mode != node.mode()) {
            round.put(
                    node.withMode(mode, DrainStatus.NOT_INITIATED, Optional.empty(), WHY, Operation.SELF),
                    Reason.of(Severity.INFO, Topic.NODE, id, "is shutting down and takes no more VMs"));
        }
    }

    private static boolean isBeingDrained(Round round, NodeId node) {
        return round.running().stream()
                .anyMatch(operation -> operation.kind() == OperationKind.DRAIN
                        && operation.node().equals(Optional.of(node)));
    }

    private static boolean rests(Round round, NodeId node) {
        Instant now = round.view().now();
        return round.operations().stream()
                .filter(operation -> isOfShutdown(operation) && operation.node().equals(Optional.of(node)))
                .flatMap(operation -> operation.finishedAt().stream())
                .anyMatch(end -> Duration.between(end, now).compareTo(PAUSE) < 0);
    }

    private static Operation drain(Round round, NodeId node) {
        return Operation.begun(
                        round.nextOperation(), OperationKind.DRAIN, round.view().now())
                .node(node)
                .reason(WHY)
                .force(true)
                .build();
    }

    /** Whoever does not shut down, or is back, need not be emptied. */
    private static void callOff(Round round, NodeId node) {
        round.running().stream()
                .filter(operation -> isOfShutdown(operation)
                        && operation.node().equals(Optional.of(node))
                        && !operation.cancelRequested())
                .forEach(operation -> round.put(operation.cancelling()));
    }

    /** The shutdown was called off: in service again, and what has gone comes back as after a reboot. */
    private static void stays(Round round, NodeRecord node) {
        round.put(
                node.withMode(NodeMode.ACTIVE, node.drainStatus(), node.drainOperation(), "", ""),
                Reason.of(Severity.INFO, Topic.NODE, node.id(), "does not shut down after all"));
    }

    /** Whether an operation empties a node whose host shuts down. */
    static boolean isOfShutdown(Operation operation) {
        return operation.kind() == OperationKind.DRAIN
                && operation.force()
                && operation.actor().equals(Operation.SELF);
    }

    /** Whether the VMs are to be shut down with the host, and to stay with it. */
    static boolean freezes(Round round, Operation operation) {
        return isOfShutdown(operation) && policy(round.view()) == ShutdownPolicy.FREEZE;
    }

    static ShutdownPolicy policy(ClusterView view) {
        return view.settings().failover().shutdownPolicy();
    }

    /** How a VM leaves a node whose host shuts down. */
    static MoveKind kind(ClusterView view, VmRecord vm) {
        return vm.spec().liveMigratable() && policy(view) == ShutdownPolicy.DRAIN ? MoveKind.LIVE : MoveKind.RESTART;
    }
}
