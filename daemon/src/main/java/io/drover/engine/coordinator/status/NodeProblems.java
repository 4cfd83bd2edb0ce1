package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Cause;
import io.drover.model.problem.Fault;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.FaultRemedy;
import io.drover.model.problem.NodeFaults;
import io.drover.model.text.Summaries;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.windows.WindowsNotes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the problem of a node. Pure. */
final class NodeProblems {
    private NodeProblems() {}

    static Optional<Fault> of(NodeView node, ClusterView view) {
        NodeState state = NodeStates.of(node, view);
        return plannedAbsence(node.record(), state, view)
                .or(() -> trouble(node, state, view))
                .map(fault -> fault.affecting(List.of(), affected(node.id(), fault.kind(), view)));
    }

    /** Returns a node's VMs, and those that went down with it and still wait for another. */
    private static List<VmId> affected(NodeId node, FaultKind kind, ClusterView view) {
        Stream<VmRecord> orphans = kind == FaultKind.NODE_DOWN
                ? view.vms().unsettled().stream().filter(vm -> wentDownWith(node, vm))
                : Stream.empty();
        // The record of a role follows Windows only after a while.
        Stream<VmId> own = Stream.concat(view.vms().on(node).stream(), orphans)
                .filter(vm -> !vm.spec().isRole())
                .map(VmRecord::id);
        Stream<VmId> roles = view.node(node).stream()
                .filter(_ -> kind == FaultKind.NODE_DOWN)
                .flatMap(host -> Stream.concat(
                        host.record().windows().awaitingFailover().map(WindowsNotes.NotedRole::vm),
                        WindowsProblems.idleRoles(node, view).stream()));
        return Stream.concat(own, roles).distinct().toList();
    }

    static boolean wentDownWith(NodeId node, VmRecord vm) {
        return vm.desired() == DesiredState.RUNNING
                && vm.phase() instanceof Phase.Stopped
                && vm.lastFailover().filter(lost -> lost.node().equals(node)).isPresent();
    }

    /**
     * A node that was drained and runs no VM may go away without anybody being woken. After a drain in Windows, as by
     * Cluster-Aware Updating, that takes an orderly shutdown.
     */
    private static Optional<Fault> plannedAbsence(NodeRecord node, NodeState state, ClusterView view) {
        boolean isDrained = node.isDrained() || (node.windows().isEmptied() && node.fencing() == FencingState.LEFT);
        boolean isAway = (state == NodeState.DOWN || state == NodeState.ISOLATED)
                && (isDrained || view.clusterStop().isPresent())
                && view.vms().on(node.id()).stream()
                        .allMatch(vm -> vm.isParked() || vm.spec().isRole())
                && !hasTakenRoleDown(node, view);
        return isAway
                ? Optional.of(FaultKind.NODE_AWAY
                        .about(node.id(), isDrained ? " after its drain" : "", Summaries.bracketed(node.reason()))
                        .because(Cause.REQUESTED))
                : Optional.empty();
    }

    /** Returns whether a role that ran on a node went down with it, and is still down. A drain may leave a pinned role running. */
    static boolean hasTakenRoleDown(NodeRecord node, ClusterView view) {
        return node.windows().loss().stream()
                .flatMap(loss -> loss.down().stream())
                .map(WindowsNotes.NotedRole::vm)
                .anyMatch(role -> WindowsProblems.idleRoles(node.id(), view).contains(role));
    }

    private static Optional<Fault> trouble(NodeView node, NodeState state, ClusterView view) {
        Cause cause = cause(node, state, view);
        boolean hasFailedDrain = node.record().drainStatus() == DrainStatus.FAILED;
        if (cause == Cause.NONE && !hasFailedDrain) {
            return Optional.empty();
        }
        FaultKind kind = switch (state) {
            case DOWN, ISOLATED -> FaultKind.NODE_DOWN;
            case QUARANTINED -> FaultKind.NODE_QUARANTINED;
            case UP, PAUSED, JOINING -> hasFailedDrain ? FaultKind.DRAIN_FAILED : FaultKind.NODE_UNHEALTHY;
        };
        Fault fault = NodeFaults.ofNode(kind, node.id(), state, NodeMessages.of(node, state, view))
                .because(cause);
        if (cause == Cause.HOST_MAY_BE_RUNNING) {
            return Optional.of(fault.withRemedy(FaultRemedy.RESTART_AGENT));
        }
        if (state == NodeState.DOWN) {
            return Optional.of(NodeRemedies.withWayBack(
                    fault.withRemedy(
                            node.record().openFaults().isEmpty() ? FaultRemedy.START_HOST : FaultRemedy.CLEAR_FAULTS),
                    node.id(),
                    view));
        }
        if (!node.record().openFaults().isEmpty() && state != NodeState.QUARANTINED) {
            return Optional.of(fault.withRemedy(FaultRemedy.CLEAR_FAULTS).withToDo(NodeRemedies.of(node, view)));
        }
        if (kind == FaultKind.DRAIN_FAILED && hasLeftOnlyRoles(node.record(), view)) {
            return Optional.of(fault.withRemedy(FaultRemedy.FREE_ROLE));
        }
        return Optional.of(
                kind == FaultKind.NODE_UNHEALTHY
                        ? fault.withToDo(fault.toDo().and(NodeRemedies.of(node, view)))
                        : fault);
    }

    private static boolean hasLeftOnlyRoles(NodeRecord node, ClusterView view) {
        return node.drainOperation()
                .map(id -> view.operations().get(id))
                .filter(drain -> drain.roles().stream().anyMatch(role -> role.is(StepState.FAILED)))
                .filter(drain -> drain.steps().stream().noneMatch(step -> step.state() == StepState.FAILED))
                .isPresent();
    }

    private static Cause cause(NodeView node, NodeState state, ClusterView view) {
        return switch (state) {
            case DOWN ->
                NodeMessages.mayStillRunVms(node, view) || NodeMessages.mayStillRunRoles(node, view)
                        ? Cause.HOST_MAY_BE_RUNNING
                        : Cause.HOST_DOWN;
            case ISOLATED ->
                node.record().fencing() == FencingState.FENCING ? Cause.FENCING : Cause.HOST_OUT_OF_CONTACT;
            case QUARANTINED -> Cause.REPEATED_FAILURES;
            case UP, PAUSED, JOINING -> ailment(node, view);
        };
    }

    private static Cause ailment(NodeView node, ClusterView view) {
        if (NodeStates.isHeard(node, view.now()) && HostHealth.of(node, view) != HealthLevel.HEALTHY) {
            return node.record().openFaults().isEmpty() ? Cause.FAILING_PROBE : Cause.HARDWARE_FAULT;
        } else if (NodeStates.leaseless(node, view).compareTo(NodeStates.SILENCE) >= 0) {
            return Cause.NO_LEASE;
        }
        return NodeStates.byItsReport(node).isPresent() ? Cause.DECLINES_VMS : Cause.NONE;
    }
}
