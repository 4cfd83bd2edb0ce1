package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.scheduling.automatic.HostTrials;
import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.HostHealth;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.OtherVms;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.TurnQuestions;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.coordinator.view.WindowsTurn;
import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.TurnAnswers;
import io.drover.engine.update.UpdateGate;
import io.drover.engine.windows.RoleFit;
import io.drover.model.Finding;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Cause;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.report.NodeReport;
import io.drover.model.update.RollingUpdate;
import io.drover.model.update.UpdateWait;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes from the coordinator's view what a rolling update needs for its next step. Pure. */
public final class UpdateSnapshots {
    private final ClusterView view;
    private final RollingUpdate run;
    private final Function<RoleFit, String> futility;

    private UpdateSnapshots(ClusterView view, Function<RoleFit, String> futility) {
        this.view = view;
        this.run = new RollingUpdateState(view).run();
        this.futility = futility;
    }

    /** Returns the snapshot. {@code futility} says why a role makes a drain futile, with the command that helps. */
    public static ClusterSnapshot of(ClusterView view, Function<RoleFit, String> futility) {
        return new UpdateSnapshots(view, futility).snapshot();
    }

    private ClusterSnapshot snapshot() {
        VmStates states = new VmStates(view);
        Set<VmId> withoutRoom = movesWithoutRoom();
        return new ClusterSnapshot(
                view.settings().failover().isEnabled(view.now()),
                view.clusterStop().isPresent(),
                run,
                quorum(QuorumView.of(view)),
                view.nodes().values().stream().map(this::node).toList(),
                view.vms().values().stream()
                        .map(vm -> vm(vm, states.of(vm), withoutRoom.contains(vm.id())))
                        .toList(),
                view.findings().health().lostSince().keySet().stream()
                        .map(loss -> loss.node())
                        .collect(Collectors.toSet()),
                new UpdateGate(view.settings().updateHistory(), HostTrials.formerAgents(view)),
                answers());
    }

    private TurnAnswers answers() {
        return view.nodes().keySet().stream()
                .flatMap(node -> TurnQuestions.of(view, node).stream())
                .map(turn -> new TurnAnswers(
                        turn.open().isPresent(),
                        turn.report().isUpToDate(),
                        turn.report().refusal()))
                .findFirst()
                .orElse(TurnAnswers.NONE);
    }

    private Stream<Operation> running() {
        return view.operations().values().stream().filter(operation -> operation.state() == OperationState.RUNNING);
    }

    private static ClusterSnapshot.Quorum quorum(QuorumView quorum) {
        Set<NodeId> alive = quorum.voters().stream()
                .filter(QuorumView.Voter::alive)
                .map(QuorumView.Voter::node)
                .collect(Collectors.toSet());
        return new ClusterSnapshot.Quorum(quorum.voters().size(), alive, quorum.spare(), quorum.text());
    }

    private ClusterSnapshot.Node node(NodeView node) {
        NodeState state = NodeStates.of(node, view);
        // The last report of a node that is down is from when it lived.
        Optional<NodeReport> report = node.report().filter(_ -> state != NodeState.DOWN);
        boolean isFit = report.filter(known -> known.lease().state() == LeaseState.HELD
                                && known.health().closedFor().isEmpty())
                        .isPresent()
                && NodeStates.isHeard(node, view.now())
                && !isCritical(HostHealth.of(node, view));
        // A lasting fault counts in the host's health, until an administrator clears it.
        boolean hasCriticalProbe = report.stream()
                .flatMap(known -> known.health().probes().stream())
                .anyMatch(probe -> !probe.isLasting() && isCritical(probe.level()));
        Optional<OperationId> failback = running()
                .filter(operation -> operation.kind() == OperationKind.RESUME
                        && operation.node().equals(Optional.of(node.id()))
                        && !operation.cancelRequested())
                .max(Comparator.comparing(Operation::createdAt))
                .map(Operation::id);
        return new ClusterSnapshot.Node(
                node.id(),
                node.record().witness(),
                state,
                node.record().incarnation(),
                isFit,
                hasCriticalProbe,
                NodeMessages.of(node, state, view),
                state == NodeState.UP ? Optional.empty() : pause(node.record()),
                update(new UpdatedHost(view, node)),
                failback,
                OtherVms.lastKnown(view, node).stream().map(VmId::value).toList(),
                run.isAt(node.id()) ? inWindows(new WindowsHost(view, node)) : ClusterSnapshot.InWindows.UNREAD);
    }

    private static boolean isCritical(HealthLevel level) {
        return level.compareTo(HealthLevel.CRITICAL) >= 0;
    }

    private ClusterSnapshot.InWindows inWindows(WindowsHost host) {
        if (host.cluster().isEmpty()) {
            return ClusterSnapshot.InWindows.NONE;
        }
        WindowsTurn turn = new WindowsTurn(host);
        return new ClusterSnapshot.InWindows(
                turn.holdup().map(why -> (turn.awaitsReading() ? UpdateWait.READING : UpdateWait.QUORUM).because(why)),
                turn.futility().map(futility),
                WindowsDrains.refusal(view, host.host().id()),
                turn.awaitedRepair(),
                host.windows().rolesOn(host.host()).stream()
                        .map(role -> role.name())
                        .toList());
    }

    /** A host that shuts down has no drain, or one in the cluster's own name, and returns to service by itself. */
    private Optional<ClusterSnapshot.Pause> pause(NodeRecord node) {
        Optional<Operation> drain =
                node.drainOperation().map(id -> view.operations().get(id));
        boolean isShutdown = !node.isPausedByUpdate()
                && node.actor().equals(Operation.SELF)
                && drain.filter(known -> known.purpose() != Purpose.HOST_SHUTDOWN)
                        .isEmpty();
        return node.drainOperation()
                .filter(_ -> !isShutdown)
                .map(id -> new ClusterSnapshot.Pause(
                        id,
                        node.drainStatus(),
                        drain.map(known -> known.policy().immovable()),
                        drain.map(known -> known.policy().defersPlannedFailovers())
                                .orElse(false),
                        drain.map(Operation::message).orElse("its drain is no longer on record"),
                        node.actor(),
                        node.reason()));
    }

    private Optional<ClusterSnapshot.Update> update(UpdatedHost updated) {
        boolean ownsPause = updated.host().record().isPausedByUpdate();
        Optional<Finding<UpdateWait>> shortfall = HostAfterUpdate.shortfall(view, updated.host());
        if (!ownsPause && updated.turn().isEmpty() && shortfall.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new ClusterSnapshot.Update(
                ownsPause, updated.blockingVms().stream().map(VmId::value).toList(), updated.hasRebooted(), shortfall));
    }

    /** Returns the VMs that run, and wait for room to move to. Making room is part of an update's own drain. */
    private Set<VmId> movesWithoutRoom() {
        StepObstacles obstacles = new StepObstacles(view);
        return running()
                .flatMap(operation -> operation.steps().stream()
                        .filter(step -> obstacles
                                .of(operation, step)
                                .filter(obstacle -> obstacle.kind() == ObstacleKind.NO_HOST
                                        || (obstacle.kind() == ObstacleKind.ROOM_COMING
                                                && operation.purpose() != Purpose.ROLLING_UPDATE))
                                .isPresent()))
                .map(OperationStep::vm)
                .collect(Collectors.toSet());
    }

    private static ClusterSnapshot.Vm vm(VmRecord vm, VmStates.Condition condition, boolean lacksRoom) {
        VmSpec spec = vm.spec();
        Optional<NodeId> host = vm.phase().node().filter(_ -> !(vm.phase() instanceof Phase.Stopped));
        boolean hasOneOwner = host.filter(
                        node -> List.copyOf(spec.possibleOwners()).equals(List.of(node)))
                .isPresent();
        boolean isPinned = hasOneOwner || !spec.liveMigratable();
        boolean movesLive = !isPinned && spec.traits().pin().isEmpty();
        return new ClusterSnapshot.Vm(
                vm.id().value(),
                host.filter(_ -> spec.isWatched()),
                movesLive || (spec.plannedFailover() && !hasOneOwner),
                isPinned || (spec.isWatched() && spec.stopForMaintenance()),
                spec.plannedFailover(),
                !spec.traits().mobilityLimits().contains(MobilityLimit.ASSIGNED_DEVICE),
                lacksRoom && !hasOneOwner ? Cause.NO_CAPACITY : condition.cause());
    }
}
