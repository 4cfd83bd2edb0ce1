package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.placement.Placement;
import io.drover.model.Limits;
import io.drover.model.NodeId;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.settings.FailbackMode;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/** Decides which VMs fail back to a node. Pure. */
public final class ReturningSteps {
    private ReturningSteps() {}

    /** Returns the steps for the VMs that fail back to a node, in order. */
    public static List<OperationStep> returning(Round round, NodeId node, FailbackMode mode) {
        List<VmRecord> back = round.vms().displaced().stream()
                .filter(vm -> returns(round.view(), vm, node, mode))
                .filter(vm -> round.operationOn(vm.id())
                        .filter(operation -> !operation.node().equals(Optional.of(node)))
                        .isEmpty())
                .toList();
        return MoveOrder.of(round, back).stream()
                .limit(Limits.VMS_PER_NODE)
                .map(vm -> {
                    OperationStep step = OperationStep.queued(vm.id(), MoveKind.LIVE, destination(vm.phase()));
                    return returnsByPlannedFailover(round.view(), vm, node) ? step.byPlannedFailover() : step;
                })
                .toList();
    }

    /** A VM that does not start where a planned failover has taken it returns too. */
    private static boolean returnsByPlannedFailover(ClusterView view, VmRecord vm, NodeId node) {
        return vm.desired() == DesiredState.RUNNING
                && PlannedFailoverPermission.permittedTarget(view, vm).equals(Optional.of(node));
    }

    /** Returns the node that a VM is on, or will be on if its migration succeeds. */
    private static Optional<NodeId> destination(Phase phase) {
        return phase instanceof Phase.Migrating migrating ? Optional.of(migrating.target()) : phase.node();
    }

    private static boolean returns(ClusterView view, VmRecord vm, NodeId node, FailbackMode mode) {
        boolean runs = vm.phase() instanceof Phase.Placed || vm.phase() instanceof Phase.Migrating;
        Optional<NodeId> there = destination(vm.phase());
        boolean canMove = (runs && vm.spec().leavesLive()) || returnsByPlannedFailover(view, vm, node);
        if (!canMove || there.equals(Optional.of(node))) {
            return false;
        }
        return switch (mode) {
            case NONE -> false;
            case IMMEDIATE -> vm.drainedFrom().equals(Optional.of(node));
            case POLICY ->
                vm.spec().failback() != FailbackMode.NONE
                        && Placement.preferenceRank(vm.spec(), node)
                                < Placement.preferenceRank(vm.spec(), there.orElseThrow());
        };
    }

    /** Returns the VM's failback node: the first it was drained from that is not back in service. */
    public static Optional<NodeId> home(Round round, Operation operation, VmRecord vm, NodeId owner) {
        if (operation.kind() != OperationKind.DRAIN) {
            return Optional.empty();
        }
        Optional<NodeId> first = vm.drainedFrom()
                .filter(node -> round.node(node)
                        .filter(record -> record.mode() != NodeMode.ACTIVE)
                        .isPresent());
        return Optional.of(first.orElse(owner));
    }
}
