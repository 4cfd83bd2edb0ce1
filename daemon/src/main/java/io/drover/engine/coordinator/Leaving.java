package io.drover.engine.coordinator;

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
final class Leaving {
    /** A drain of a leaving node that ended with something left is followed by another after this long. */
    private static final Duration PAUSE = Duration.ofSeconds(15);

    private static final String WHY = "its host shuts down";

    private Leaving() {}

    /** Begins to empty nodes that say that they leave. */
    static void advance(Draft draft) {
        heard(draft.view(), true).forEach(node -> begin(draft, node.id()));
    }

    /**
     * Takes nodes back that do not leave any more. After all that gives VMs to nodes: it may not get stored, and then they are
     * closed still.
     */
    static void takeBack(Draft draft) {
        heard(draft.view(), false).forEach(node -> {
            callOff(draft, node.id());
            if (node.record().mode() == NodeMode.LEAVING) {
                stays(draft, draft.node(node.id()).orElseThrow());
            }
        });
    }

    private static Stream<NodeView> heard(ClusterView view, boolean isLeaving) {
        return view.nodes().values().stream()
                .filter(node -> NodeStates.isHeard(node, view.now())
                        && node.report().filter(NodeReport::isLeaving).isPresent() == isLeaving);
    }

    private static void begin(Draft draft, NodeId id) {
        NodeRecord node = draft.node(id).orElseThrow();
        List<VmRecord> here = draft.vms().placedOn(id).stream()
                .filter(vm -> vm.stopRequest().isEmpty())
                .toList();
        NodeMode mode = node.mode() == NodeMode.ACTIVE ? NodeMode.LEAVING : node.mode();
        if (!here.isEmpty() && !isBeingDrained(draft, id) && !rests(draft, id)) {
            Operation drain = drain(draft, id);
            draft.putTogether(
                    node.withMode(
                            mode,
                            DrainStatus.IN_PROGRESS,
                            Optional.of(drain.id()),
                            mode == NodeMode.LEAVING ? WHY : node.reason(),
                            mode == NodeMode.LEAVING ? Operation.SELF : node.actor()),
                    drain,
                    Reason.of(Severity.INFO, Topic.DRAIN, id, "shuts down and is emptied of " + here.size() + " VMs")
                            .in(drain.id()));
        } else if (mode != node.mode()) {
            draft.put(
                    node.withMode(mode, DrainStatus.NOT_INITIATED, Optional.empty(), WHY, Operation.SELF),
                    Reason.of(Severity.INFO, Topic.NODE, id, "shuts down and is given nothing any more"));
        }
    }

    private static boolean isBeingDrained(Draft draft, NodeId node) {
        return draft.running().stream()
                .anyMatch(operation -> operation.kind() == OperationKind.DRAIN
                        && operation.node().equals(Optional.of(node)));
    }

    private static boolean rests(Draft draft, NodeId node) {
        Instant now = draft.view().now();
        return draft.operations().stream()
                .filter(operation -> isOfShutdown(operation) && operation.node().equals(Optional.of(node)))
                .flatMap(operation -> operation.finishedAt().stream())
                .anyMatch(end -> Duration.between(end, now).compareTo(PAUSE) < 0);
    }

    private static Operation drain(Draft draft, NodeId node) {
        return Operation.begun(
                        draft.nextOperation(), OperationKind.DRAIN, draft.view().now())
                .node(node)
                .reason(WHY)
                .force(true)
                .build();
    }

    /** Whoever does not shut down, or is back, need not be emptied. */
    private static void callOff(Draft draft, NodeId node) {
        draft.running().stream()
                .filter(operation -> isOfShutdown(operation)
                        && operation.node().equals(Optional.of(node))
                        && !operation.cancelRequested())
                .forEach(operation -> draft.put(operation.cancelling()));
    }

    /** The shutdown was called off: in service again, and what has gone comes back as after a reboot. */
    private static void stays(Draft draft, NodeRecord node) {
        draft.put(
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
    static boolean freezes(Draft draft, Operation operation) {
        return isOfShutdown(operation) && policy(draft.view()) == ShutdownPolicy.FREEZE;
    }

    static ShutdownPolicy policy(ClusterView view) {
        return view.settings().failover().shutdownPolicy();
    }

    /** How a VM leaves a node whose host shuts down. */
    static MoveKind kind(ClusterView view, VmRecord vm) {
        return vm.spec().liveMigratable() && policy(view) == ShutdownPolicy.DRAIN ? MoveKind.LIVE : MoveKind.RESTART;
    }
}
