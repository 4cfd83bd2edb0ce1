package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PowerReadings;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Whereabouts;
import io.drover.model.node.NodeRecord;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.OutsideAct;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;

/** Decides whether a VM may fail over to its Hyper-V replica. No lease or file lock keeps the two copies apart, so these rules must. Pure. */
public final class ReplicaRules {
    private ReplicaRules() {}

    /** Returns what rules out both a failover and a test. If nothing does, the VM has exactly one standby replica. */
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
        } else if (replicas.size() > 1 || replicas.get(0).replication().isExtended()) {
            return Optional.of(ReplicaObstacles.extended());
        } else if (vm.spec().isWatched()) {
            return Optional.of(ReplicaObstacles.watched(vm.id()));
        }
        Replicas.Standby replica = replicas.get(0);
        ReplicationState state = replica.replication().state();
        return state == ReplicationState.REPLICATING
                ? Optional.empty()
                : Optional.of(ReplicaObstacles.notReady(state, replica.host().id()));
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

    /** Returns why the primary copy may be running. An expired lease proves nothing, because none covers these VMs. */
    public static Optional<Obstacle> ofPrimary(ClusterView view, VmRecord vm) {
        NodeView host = vm.phase().node().flatMap(view::node).orElse(null);
        if (host == null || vm.has(OutsideAct.Kind.TAKEN_AWAY)) {
            return Optional.of(ReplicaObstacles.hostUnknown());
        }
        NodeRecord node = host.record();
        if (NodeStates.isInContact(host, view)) {
            return Optional.of(ReplicaObstacles.hostIsUp(node.id()));
        } else if (!NodeStates.isGone(node) || !PowerReadings.isOffNow(host, view)) {
            return Optional.of(ReplicaObstacles.hostNotConfirmedOff(node.id()));
        } else if (node.powerCycle().isPresent() && !node.isConfirmedOff()) {
            return Optional.of(ReplicaObstacles.hostIsPoweredOnSoon(node.id()));
        }
        Whereabouts found = Whereabouts.of(view, vm.id(), Optional.of(node.id()));
        return found instanceof Whereabouts.Off
                ? Optional.empty()
                : Optional.of(ReplicaObstacles.mayRunElsewhere(vm.id(), found.text()));
    }
}
