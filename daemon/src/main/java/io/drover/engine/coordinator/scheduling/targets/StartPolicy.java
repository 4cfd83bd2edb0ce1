package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.UpdatedHost;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.DrainStatus;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MoveKind;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Decides whether a VM that is off should be started. It does not choose the host. */
public final class StartPolicy {
    private StartPolicy() {}

    /** Returns whether an operator, a move or a drain has requested the start, so no automatic decision is needed. */
    static boolean isAskedFor(Round round, VmId vm) {
        return round.operationOn(vm)
                        .filter(operation -> operation.kind() != OperationKind.STOP)
                        .isPresent()
                || round.vm(vm)
                        .filter(record ->
                                ShutdownRules.isOwedAStart(round.view(), record) || PlannedFailovers.owesStart(record))
                        .isPresent();
    }

    /** Returns whether the VM starts automatically as soon as there is room. */
    public static boolean startsByItself(Round round, VmRecord vm) {
        if (vm.desired() != DesiredState.RUNNING || vm.has(OutsideAct.Kind.TAKEN_AWAY)) {
            return false;
        }
        // A suspended failover only delays the start.
        Set<StartBlocker> ignored = EnumSet.of(StartBlocker.DISARMED);
        if (isAskedFor(round, vm.id())) {
            ignored.add(StartBlocker.NO_AUTO_START);
        }
        return StartBlocker.firstOwn(round, vm, ignored).isEmpty();
    }

    /** Returns whether the VM has no host, and starts automatically as soon as one has room. */
    public static boolean waitsForHost(Round round, VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped && startsByItself(round, vm);
    }

    /** Returns the host on which a VM is being restarted, while that host accepts VMs. */
    public static Optional<NodeId> restartHost(Round round, VmRecord vm) {
        if (PlannedFailovers.owesStart(vm)) {
            // It has only this host, even if that is being drained. Only a drain that has completed keeps it off.
            return vm.phase()
                    .node()
                    .flatMap(round.view()::node)
                    .filter(host -> new UpdatedHost(round.view(), host).isUp()
                            && (host.record().mode() == NodeMode.ACTIVE
                                    || host.record().drainStatus() != DrainStatus.COMPLETED))
                    .map(NodeView::id);
        }
        return round.operationOn(vm.id())
                .filter(Operation::isRestart)
                .flatMap(operation -> operation.step(vm.id()))
                .filter(step -> step.state() == StepState.RUNNING)
                .flatMap(OperationStep::target)
                .filter(host -> round.view()
                        .node(host)
                        .filter(known -> NodeStates.closed(known, round.view()).isEmpty())
                        .isPresent());
    }

    /** Returns the only node on which a VM may start. One that is not protected goes elsewhere only on request. */
    static Optional<NodeId> onlyHost(Round round, VmRecord vm) {
        boolean isSentAway = round.operationOn(vm.id())
                .filter(operation -> !operation.isAutomatic()
                        && !operation.isRestart()
                        && !operation.kind().isOfReplicas())
                .flatMap(operation -> operation.step(vm.id()))
                .filter(step -> step.kind() != MoveKind.LIVE && !step.isPlannedFailover())
                .isPresent();
        return vm.spec().isProtected() || isSentAway
                ? Optional.empty()
                : vm.phase().node();
    }

    /** Returns whether an operation is failing the VM over to its replica. */
    public static boolean isInReplicaFailover(Round round, VmId vm) {
        return round.operationOn(vm)
                .filter(operation -> operation.kind() == OperationKind.REPLICA_FAILOVER)
                .isPresent();
    }
}
