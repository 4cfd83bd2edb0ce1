package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.report.GuestWait;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides whether a VM may fail over to its Hyper-V replica. No lease or file lock keeps the two copies apart, so these rules must. Pure. */
public final class ReplicaRules {
    private ReplicaRules() {}

    /** Returns what rules out both a failover and a test. If nothing does, the first of {@link Replicas#of} is the one to use. */
    static Optional<Obstacle> ofReplica(ClusterView view, VmRecord vm) {
        List<Replicas.Standby> replicas = Replicas.of(view, vm);
        if (vm.spec().traits().mobilityLimits().contains(MobilityLimit.ROLE)
                || replicas.stream().anyMatch(replica -> replica.replication().isClusterRole())) {
            return Optional.of(ReplicaObstacles.clusterRole());
        } else if (!vm.conflictingHosts().isEmpty()) {
            return Optional.of(Obstacles.conflictingCopy(vm));
        } else if (hasFailedOver(view, vm)) {
            return Optional.of(ReplicaObstacles.failedOver(vm.id()));
        } else if (replicas.isEmpty()) {
            return Optional.of(ReplicaObstacles.noReplica());
        } else if (vm.spec().isWatched()) {
            return Optional.of(ReplicaObstacles.watched(vm.id()));
        } else if (replicas.size() > 1 && !replicas.get(1).replication().isExtendedReplica()) {
            return Optional.of(ReplicaObstacles.severalReplicas(
                    vm.spec(),
                    replicas.get(0).host().id(),
                    replicas.get(1).host().id()));
        }
        return ofState(vm.spec(), replicas.get(0));
    }

    private static Optional<Obstacle> ofState(VmSpec vm, Replicas.Standby replica) {
        Replication copy = replica.replication();
        NodeId host = replica.host().id();
        return copy.isExtendedReplica()
                ? Optional.of(ReplicaObstacles.onlyExtendedReplica(vm, host))
                : Replicas.refusal(vm, host, copy);
    }

    /** Returns what rules out a test failover. */
    static Optional<Obstacle> ofTest(ClusterView view, VmRecord vm) {
        return ofReplica(view, vm)
                .or(() -> Replicas.of(view, vm).stream()
                        .findFirst()
                        .filter(replica -> replica.replication().state().isInterrupted())
                        .map(replica -> ReplicaObstacles.notTestable(
                                vm.spec(),
                                replica.replication().state(),
                                replica.host().id())));
    }

    private static boolean hasFailedOver(ClusterView view, VmRecord vm) {
        return vm.replica().isFailoverPending()
                || vm.phase()
                        .node()
                        .flatMap(view::node)
                        .filter(host -> NodeStates.isHeard(host, view.now()))
                        .flatMap(host -> host.abilities().replicationOf(vm.spec()))
                        .filter(own -> own.role() == ReplicationRole.PROMOTED)
                        .isPresent();
    }

    /** Returns what would rule out a failover even with the VM's host off. */
    public static Optional<Obstacle> ofVm(ClusterView view, VmRecord vm) {
        if (vm.spec().isProtected()) {
            return Optional.of(ReplicaObstacles.highlyAvailable(vm.id()));
        }
        return vm.phase() instanceof Phase.Migrating ? Optional.of(Obstacles.moving(vm.id())) : ofReplica(view, vm);
    }

    /**
     * Returns why a request to fail over is refused on account of the primary copy. A host that is in contact is asked to
     * release that copy, but only if the VM does not work there.
     *
     * @param isNamed whether the request names the VM, and not only its host
     */
    static Optional<Obstacle> ofRequest(ClusterView view, VmRecord vm, NodeId target, boolean isNamed) {
        NodeView host = liveHost(view, vm).orElse(null);
        if (host == null) {
            return ofPrimary(view, vm, target);
        } else if (vm.replica().underWay().isPresent()) {
            return Optional.of(Obstacles.moving(vm.id()));
        } else if (works(host, vm) || (vm.desired() == DesiredState.RUNNING && !cannotRun(view, host, vm))) {
            return Optional.of(ReplicaObstacles.hostIsUp(vm.id(), host.id(), target));
        } else if (!isNamed && !cannotRun(view, host, vm)) {
            return Optional.of(ReplicaObstacles.stoppedOnLiveHost(vm.id(), host.id()));
        }
        return elsewhere(view, vm, host.id());
    }

    /** Returns the VM's host if that is in contact, and has not lost the VM to somebody else's act. */
    public static Optional<NodeView> liveHost(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(view::node)
                .filter(host -> NodeStates.isInContact(host, view) && !vm.has(OutsideAct.Kind.TAKEN_AWAY));
    }

    /** Returns whether a VM's host is up, and nothing shows that the VM cannot run there. */
    public static boolean needsNoRecovery(ClusterView view, VmRecord vm) {
        return liveHost(view, vm)
                .filter(host -> works(host, vm) || !cannotRun(view, host, vm))
                .isPresent();
    }

    /** Returns whether the host has the VM in memory, and not only paused for its storage. */
    public static boolean works(NodeView host, VmRecord vm) {
        return host.guest(vm.id())
                .filter(guest -> guest.isInMemory() && guest.vitals() != Vitals.STALLED)
                .isPresent();
    }

    /** A VM that is merely off for a moment, as after its host's boot, would lose data for nothing. */
    private static boolean cannotRun(ClusterView view, NodeView host, VmRecord vm) {
        Instant recent = view.now().minus(view.settings().failover().restartWindow());
        boolean hasFailedToStart = vm.failures().stream()
                .reduce((earlier, later) -> later)
                .filter(last -> last.node().equals(host.id()) && last.at().isAfter(recent) && !last.isFailover())
                // The loss of a guest with its host's boot is recorded too, but the VM is not given back for it.
                .filter(last ->
                        last.isOwn() || last.generation() < vm.generation() || vm.phase() instanceof Phase.Stopped)
                .isPresent();
        return vm.failed()
                || hasFailedToStart
                || host.guest(vm.id())
                        .filter(guest -> guest.vitals() == Vitals.STALLED
                                || (guest.awaited().kind() == GuestWait.Kind.HOST
                                        && vm.desired() == DesiredState.RUNNING))
                        .isPresent();
    }

    /** Returns whether a failover waits for the VM's live host to release it. The VM is not started meanwhile. */
    static boolean isBeingReleased(Round round, VmId vm) {
        return round.running().stream()
                .filter(operation -> operation.kind() == OperationKind.REPLICA_FAILOVER)
                .anyMatch(operation ->
                        operation.step(vm).filter(ReplicaRules::awaitsRelease).isPresent());
    }

    /** Takes a step of a failover. Such a step has a start time although it still waits, which tells it from one for a host that was off. */
    public static boolean awaitsRelease(OperationStep step) {
        return step.state() == StepState.WAITING && step.startedAt().isPresent();
    }

    /**
     * Returns why the primary copy may be running on a host that cannot be asked. An expired lease proves nothing, because
     * none covers these VMs.
     */
    public static Optional<Obstacle> ofPrimary(ClusterView view, VmRecord vm, NodeId target) {
        NodeView host = vm.phase().node().flatMap(view::node).orElse(null);
        if (host == null || vm.has(OutsideAct.Kind.TAKEN_AWAY)) {
            return Optional.of(ReplicaObstacles.hostUnknown(vm.spec(), target));
        }
        NodeRecord node = host.record();
        if (NodeStates.isInContact(host, view) || !NodeStates.isGone(node) || !PowerReadings.isOffNow(host, view)) {
            return Optional.of(ReplicaObstacles.hostNotConfirmedOff(node.id()));
        } else if (node.powerCycle().isPresent() && !node.isConfirmedOff()) {
            return Optional.of(ReplicaObstacles.hostIsPoweredOnSoon(node.id()));
        }
        return elsewhere(view, vm, node.id());
    }

    /** Returns why the VM may be running on another host than its own. */
    public static Optional<Obstacle> elsewhere(ClusterView view, VmRecord vm, NodeId host) {
        Whereabouts found = Whereabouts.of(view, vm.id(), Optional.of(host));
        return found instanceof Whereabouts.Off
                ? Optional.empty()
                : Optional.of(ReplicaObstacles.mayRunElsewhere(vm.id(), found.text()));
    }
}
