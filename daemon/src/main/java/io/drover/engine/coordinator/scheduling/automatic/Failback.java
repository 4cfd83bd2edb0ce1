package io.drover.engine.coordinator.scheduling.automatic;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.MoveOrder;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.scheduling.targets.SpareCapacity;
import io.drover.engine.coordinator.scheduling.targets.StartPolicy;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.placement.Host;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.PlacementGroup;
import io.drover.engine.placement.PlanChecker;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.event.EventKind;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeState;
import io.drover.model.operation.OperationKind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Moves VMs to a more preferred owner as soon as one can take them, if their policy says so. A group moves together, to
 * a node that suits it better overall. It breaks no wish of a rule, and leaves the spare room alone. Each move lowers
 * the sum of the ranks, so failback terminates.
 */
public final class Failback {
    /** Delay before VMs return to an evacuated node. */
    private static final Duration PAUSE = Evacuations.PAUSE;

    private Failback() {}

    /** Starts as many moves as the free slots allow. */
    public static void advance(Round round) {
        if (NodeStates.isSettling(round.view()) || !round.isEnabled()) {
            return;
        }
        Set<VmId> seen = new HashSet<>();
        for (VmRecord vm : round.vms().misplaced()) {
            if (vm.phase() instanceof Phase.Placed placed
                    && FailbackPolicy.wants(round, vm, placed.owner())
                    && !seen.contains(vm.id())) {
                seen.addAll(round.affinity().group(vm.id()));
                consider(round, vm, placed.owner());
                considerPlannedFailover(round, vm, placed.owner());
            }
        }
    }

    private static void consider(Round round, VmRecord vm, NodeId owner) {
        List<VmRecord> members = FailbackPolicy.members(round, vm.id());
        PlacementGroup placementGroup = FailbackPolicy.group(members);
        int rank = Placement.preferenceRank(placementGroup, owner);
        Set<NodeId> preferred = round.view().nodes().values().stream()
                .filter(node -> Placement.preferenceRank(placementGroup, node.id()) < rank && isInviting(round, node))
                .map(NodeView::id)
                .collect(Collectors.toSet());
        boolean ready = !preferred.isEmpty()
                && members.stream()
                        .allMatch(member ->
                                member.phase().node().equals(Optional.of(owner)) && AutoMoves.isSteady(round, member))
                && !AutoMoves.rest(round, round.affinity().group(vm.id()))
                && !RuleRepair.mayInvolve(round, vm.id())
                && !hasWaitingPartner(round, vm.id());
        if (!ready) {
            return;
        }
        Set<NodeId> barred = new HashSet<>();
        members.forEach(member -> barred.addAll(AutoMoves.barred(round, member)));
        Placement.better(placementGroup, owner, round.hosts(), round.affinity()).stream()
                .map(Host::id)
                .filter(preferred::contains)
                // If one member is refused again, the group is split and has to be put together once more.
                .filter(target -> members.size() == 1 || !barred.contains(target))
                .sorted(Comparator.comparing(barred::contains))
                .map(target -> MoveOrder.of(members).stream()
                        .map(member -> new PlanChecker.Move(member.spec(), owner, target))
                        .toList())
                .filter(moves -> SpareCapacity.allows(round, moves))
                .findFirst()
                .ifPresent(moves ->
                        AutoMoves.begin(round, moves, EventKind.FAILBACK_BEGUN, "it prefers that node to " + owner));
    }

    /** A group returns only on request, because its members could not all be checked first. */
    private static void considerPlannedFailover(Round round, VmRecord vm, NodeId owner) {
        PlannedFailoverPermission.permittedTarget(round.view(), vm)
                .filter(target ->
                        Placement.preferenceRank(vm.spec(), target) < Placement.preferenceRank(vm.spec(), owner)
                                && round.view()
                                        .node(target)
                                        .filter(node -> isInviting(round, node))
                                        .isPresent()
                                && !round.affinity().isGrouped(vm.id())
                                && AutoMoves.isUndisturbed(round, vm)
                                && !AutoMoves.rest(round, List.of(vm.id())))
                .ifPresent(target -> AutoMoves.beginPlannedFailover(
                        round, vm, target, EventKind.FAILBACK_BEGUN, "it prefers that node to " + owner));
    }

    /** A partner that waits to start may have to do so where the VM is now. */
    private static boolean hasWaitingPartner(Round round, VmId vm) {
        return round.affinity().group(vm).stream()
                .flatMap(name -> round.vm(name).stream())
                .anyMatch(other -> StartPolicy.waitsForHost(round, other));
    }

    /** Returns whether a node is healthy, accepts VMs, and was not just evacuated. */
    static boolean isInviting(Round round, NodeView node) {
        return NodeStates.of(node, round.view()) == NodeState.UP
                && HostHealth.of(node, round.view()) == HealthLevel.HEALTHY
                && !round.view().findings().health().busy().contains(node.id())
                && NodeStates.closed(node, round.view()).isEmpty()
                && round.operations().stream()
                        .noneMatch(operation -> operation.kind() == OperationKind.EVACUATE
                                && operation.node().equals(Optional.of(node.id()))
                                && operation
                                        .finishedAt()
                                        .map(end -> Duration.between(
                                                                end,
                                                                round.view().now())
                                                        .compareTo(PAUSE)
                                                < 0)
                                        .orElse(true));
    }
}
