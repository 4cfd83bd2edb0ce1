package io.drover.platform.update;

import io.drover.engine.update.ClusterSnapshot;
import io.drover.engine.update.Holdup;
import io.drover.engine.update.TurnAnswers;
import io.drover.engine.update.UpdateGate;
import io.drover.model.Labelled;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeState;
import io.drover.model.operation.Operation;
import io.drover.model.problem.Cause;
import io.drover.model.problem.FaultKind;
import io.drover.model.problem.ObstacleKind;
import io.drover.model.update.Immovable;
import io.drover.model.update.Shortfall;
import io.drover.platform.messages.DrainPolicyCodec;
import io.drover.platform.messages.EnumMapping;
import io.drover.platform.messages.FaultMessages;
import io.drover.platform.messages.RollingUpdateCodec;
import io.drover.platform.messages.Times;
import io.drover.platform.messages.UpdateHistoryCodec;
import io.drover.proto.v1.Care;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.NodeUpdateStatus;
import io.drover.proto.v1.NodeWindowsStatus;
import io.drover.proto.v1.OperationKind;
import io.drover.proto.v1.OperationRecord;
import io.drover.proto.v1.OperationState;
import io.drover.proto.v1.OperationStep;
import io.drover.proto.v1.Purpose;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.Tie;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.proto.v1.VoterStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the snapshot that a rolling update needs from the status of any release. Pure. */
public final class ClusterSnapshots {
    private static final EnumMapping<NodeState, io.drover.proto.v1.NodeState> STATES =
            new EnumMapping<>(NodeState.class, io.drover.proto.v1.NodeState.class);

    private static final EnumMapping<DrainStatus, io.drover.proto.v1.DrainStatus> DRAINS =
            new EnumMapping<>(DrainStatus.class, io.drover.proto.v1.DrainStatus.class);

    private ClusterSnapshots() {}

    public static ClusterSnapshot.Seen of(GetStatusResponse status) {
        Set<String> withoutRoom = movesWithoutRoom(status);
        var failover = status.getSettings().getFailover();
        boolean isEnabledAgain = failover.hasArmedAgainAt()
                && !Times.fromProto(failover.getArmedAgainAt()).isAfter(Times.fromProto(status.getAt()));
        return new ClusterSnapshot.Seen(
                !status.getCoordinator().isEmpty(),
                !failover.getDisarmed() || isEnabledAgain,
                running(status).anyMatch(operation -> operation.getPurpose() == Purpose.PURPOSE_CLUSTER_STOP),
                RollingUpdateCodec.fromProto(status.getSettings().getMaintenance()),
                quorum(status.getQuorum()),
                status.getNodesList().stream().map(node -> node(node, status)).toList(),
                status.getVmsList().stream().map(vm -> vm(vm, withoutRoom)).toList(),
                FaultMessages.problems(status)
                        .filter(problem -> problem.kind() == FaultKind.STORAGE_LOST)
                        .flatMap(problem -> problem.nodes().stream())
                        .collect(Collectors.toSet()),
                new UpdateGate(
                        UpdateHistoryCodec.fromProto(status.getSettings().getUpdateHistory()),
                        status.getNodesList().stream()
                                .filter(node -> UpdateGate.isFormer(node.getVersion()))
                                .map(node -> new NodeId(node.getName()))
                                .toList()),
                answers(status));
    }

    private static TurnAnswers answers(GetStatusResponse status) {
        return status.getNodesList().stream()
                .filter(NodeStatus::hasTurnAnswers)
                .map(NodeStatus::getTurnAnswers)
                .map(turn -> new TurnAnswers(turn.getAwaited(), turn.getUpToDate(), given(turn.getRefusal())))
                .findFirst()
                .orElse(TurnAnswers.NONE);
    }

    private static Stream<OperationRecord> running(GetStatusResponse status) {
        return status.getOperationsList().stream()
                .filter(operation -> operation.getState() == OperationState.OPERATION_STATE_RUNNING);
    }

    private static ClusterSnapshot.Quorum quorum(QuorumStatus quorum) {
        Set<NodeId> alive = quorum.getVotersList().stream()
                .filter(VoterStatus::getAlive)
                .map(voter -> new NodeId(voter.getNode()))
                .collect(Collectors.toSet());
        return new ClusterSnapshot.Quorum(quorum.getVotersCount(), alive, quorum.getSpare(), quorum.getText());
    }

    private static ClusterSnapshot.Node node(NodeStatus node, GetStatusResponse status) {
        // A state that this release does not know counts neither as in service nor as missing.
        NodeState state = STATES.find(node.getState()).orElse(NodeState.JOINING);
        boolean isFit = node.getLease() == LeaseState.LEASE_STATE_HELD
                && node.getClosedForCount() == 0
                && node.getHealthValue() < HealthLevel.HEALTH_LEVEL_CRITICAL_VALUE;
        // A lasting fault counts in the host's health, until an administrator clears it.
        boolean hasCriticalProbe = node.getProbesList().stream()
                .anyMatch(probe ->
                        !probe.getLasting() && probe.getLevelValue() >= HealthLevel.HEALTH_LEVEL_CRITICAL_VALUE);
        Optional<OperationId> failback = running(status)
                .filter(operation -> operation.getKind() == OperationKind.OPERATION_KIND_RESUME
                        && operation.getNode().equals(node.getName())
                        && !operation.getCancelRequested())
                .map(operation -> new OperationId(operation.getId()))
                .findFirst();
        return new ClusterSnapshot.Node(
                new NodeId(node.getName()),
                node.getWitness(),
                state,
                node.getIncarnation(),
                isFit,
                hasCriticalProbe,
                node.getMessage(),
                state == NodeState.UP ? Optional.empty() : pause(node, status),
                node.hasRollingUpdate() ? Optional.of(update(node.getRollingUpdate())) : Optional.empty(),
                failback,
                node.getOtherVmsList(),
                inWindows(node.getWindows()));
    }

    private static ClusterSnapshot.InWindows inWindows(NodeWindowsStatus host) {
        Holdup.Kind kind = host.getUpdateAwaitsReading() ? Holdup.Kind.READING : Holdup.Kind.QUORUM;
        return new ClusterSnapshot.InWindows(
                given(host.getUpdateHoldup()).map(why -> new Holdup(kind, why)),
                given(host.getDrainFutility()),
                given(host.getRefusal()),
                given(host.getAwaitedRepair()),
                host.getRolesList());
    }

    /** A host that shuts down has no drain, or one in the cluster's own name, and returns to service by itself. */
    private static Optional<ClusterSnapshot.Pause> pause(NodeStatus node, GetStatusResponse status) {
        Optional<OperationRecord> drain = status.getOperationsList().stream()
                .filter(operation -> operation.getId().equals(node.getDrainOperation()))
                .findFirst();
        boolean isShutdown = !node.getRollingUpdate().getOwnsPause()
                && node.getActor().equals(Operation.SELF)
                && drain.filter(known -> known.getPurpose() != Purpose.PURPOSE_HOST_SHUTDOWN)
                        .isEmpty();
        return given(node.getDrainOperation())
                .filter(id -> !isShutdown)
                .map(id -> new ClusterSnapshot.Pause(
                        new OperationId(id),
                        DRAINS.find(node.getDrainStatus()).orElse(DrainStatus.NOT_INITIATED),
                        drain.map(known -> DrainPolicyCodec.IMMOVABLE
                                .find(known.getImmovable())
                                .orElse(Immovable.FAIL)),
                        drain.map(OperationRecord::getDefersPlannedFailovers).orElse(false),
                        drain.map(OperationRecord::getMessage).orElse("see: drover op show " + id),
                        node.getActor(),
                        node.getReason()));
    }

    private static ClusterSnapshot.Update update(NodeUpdateStatus update) {
        return new ClusterSnapshot.Update(
                update.getOwnsPause(),
                update.getBlockingVmsList(),
                update.hasRebooted() ? Optional.of(update.getRebooted()) : Optional.empty(),
                given(update.getShortfall()).map(why -> new Shortfall(why, update.getShortfallIsFinal())));
    }

    /** Returns the VMs that run, and wait for room to move to. */
    private static Set<String> movesWithoutRoom(GetStatusResponse status) {
        return status.getOperationsList().stream()
                .flatMap(operation -> operation.getStepsList().stream().filter(step -> lacksRoom(operation, step)))
                .map(OperationStep::getVm)
                .collect(Collectors.toSet());
    }

    /** Making room is part of an update's own drain. */
    private static boolean lacksRoom(OperationRecord operation, OperationStep step) {
        String kind = step.getObstacle().getKind();
        return kind.equals(ObstacleKind.NO_HOST.label())
                || (kind.equals(ObstacleKind.ROOM_COMING.label())
                        && operation.getPurpose() != Purpose.PURPOSE_ROLLING_UPDATE);
    }

    private static ClusterSnapshot.Vm vm(VmStatus vm, Set<String> withoutRoom) {
        Cause cause = Labelled.find(Cause.class, vm.getCause()).orElse(Cause.NONE);
        boolean hasOneOwner = vm.getSpec().getPossibleOwnersList().equals(List.of(vm.getNode()));
        boolean isPinned = hasOneOwner || !vm.getSpec().getLiveMigratable();
        boolean isWatched = vm.getCare() == Care.CARE_WATCHED;
        boolean movesLive = !isPinned && vm.getObstacle().isEmpty();
        Optional<NodeId> host = given(vm.getNode()).map(NodeId::new);
        return new ClusterSnapshot.Vm(
                vm.getName(),
                host.filter(_ -> isWatched),
                host.filter(_ -> movesLive && !isWatched && vm.getState() == VmState.VM_STATE_RUNNING),
                movesLive || (vm.getSpec().getPlannedFailover() && !hasOneOwner),
                isPinned || (isWatched && vm.getSpec().getStopForMaintenance()),
                vm.getSpec().getPlannedFailover(),
                !vm.getSpec().getTraits().getTiesList().contains(Tie.TIE_ASSIGNED_DEVICE),
                withoutRoom.contains(vm.getName()) && !hasOneOwner ? Cause.NO_CAPACITY : cause);
    }

    private static Optional<String> given(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(text);
    }
}
