package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.PlannedFailoverObstacles;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/**
 * Where a VM's {@code plannedFailover} or a forced drain lets the cluster choose that kind of move.
 * {@link PlannedFailoverRules} has the obstacles. Pure.
 */
public final class PlannedFailoverPermission {
    private PlannedFailoverPermission() {}

    /** Returns the host of the replica of a VM that is set to move by planned failovers. */
    public static Optional<NodeId> permittedTarget(ClusterView view, VmRecord vm) {
        return replicaHost(view, vm).filter(host -> vm.spec().plannedFailover());
    }

    private static Optional<NodeId> replicaHost(ClusterView view, VmRecord vm) {
        return vm.spec().isWatched() || vm.spec().isProtected() ? Optional.empty() : Replicas.hostOf(view, vm);
    }

    /** Returns whether an administrator has asked for a host to be emptied, even if that restarts its VMs. */
    static boolean isForced(ClusterView view, Operation operation) {
        return operation.emptiesNode()
                && operation.purpose() == Purpose.REQUEST
                && operation.policy().force()
                && view.settings().featureLevel() >= FeatureLevel.PLANNED_FAILOVER;
    }

    /** Returns whether an operation that empties a host may use a planned failover for a VM that does not migrate. */
    public static boolean isPermitted(ClusterView view, Operation operation, VmRecord vm) {
        // A host that shuts down has no time for it, and a failing one waits for health.restartAfter.
        boolean mayRestart = !operation.isAutomatic()
                || (operation.purpose() == Purpose.FAILING_HOST
                        && operation.policy().force());
        Optional<NodeId> target = isForced(view, operation) ? replicaHost(view, vm) : permittedTarget(view, vm);
        return operation.emptiesNode()
                && mayRestart
                && target.filter(host -> operation.target().map(host::equals).orElse(true))
                        .isPresent();
    }

    /** Returns why a VM that is not to move by a planned failover cannot leave its host either. */
    public static Obstacle notLive(ClusterView view, VmRecord vm) {
        boolean isLocal = vm.spec().traits().pin().equals(Optional.of(MobilityLimit.LOCAL_FILES));
        return Replicas.hostOf(view, vm)
                .filter(host -> isLocal && !vm.spec().isWatched() && !vm.spec().plannedFailover())
                .map(host -> PlannedFailoverObstacles.notPermitted(vm.id(), host))
                .orElseGet(() -> Obstacles.notLive(vm.spec()));
    }
}
