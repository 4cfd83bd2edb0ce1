package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.Purpose;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.problem.PlannedFailoverObstacles;
import io.drover.model.vm.MobilityLimit;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Where a VM's {@code plannedFailover} lets the cluster choose that kind of move. {@link PlannedFailoverRules} has the obstacles. Pure. */
public final class PlannedFailoverPermission {
    private PlannedFailoverPermission() {}

    /** Returns the host of the replica of a VM that is set to move by planned failovers. */
    public static Optional<NodeId> permittedTarget(ClusterView view, VmRecord vm) {
        return vm.spec().plannedFailover()
                        && !vm.spec().isWatched()
                        && !vm.spec().isProtected()
                ? Replicas.hostOf(view, vm)
                : Optional.empty();
    }

    /**
     * Returns whether an operation that empties a host may use a planned failover for a VM that does not migrate. It may
     * not if it was told what else to do with such VMs, unless it prefers planned failovers.
     */
    public static boolean isPermitted(ClusterView view, Operation operation, VmRecord vm) {
        // A host that shuts down has no time for it, and a failing one waits for health.restartAfter.
        boolean mayRestart = !operation.isAutomatic()
                || (operation.purpose() == Purpose.FAILING_HOST
                        && operation.policy().force());
        return operation.emptiesNode()
                && mayRestart
                && operation.policy().allowsPlannedFailovers()
                && permittedTarget(view, vm)
                        .filter(host -> operation.target().map(host::equals).orElse(true))
                        .isPresent();
    }

    /** Returns why a VM that is not to move by a planned failover cannot leave its host either. */
    public static Obstacle notLive(ClusterView view, VmRecord vm) {
        boolean isLocal = vm.spec().traits().pin().equals(Optional.of(MobilityLimit.LOCAL_FILES));
        Obstacle obstacle = Replicas.hostOf(view, vm)
                .filter(host -> isLocal && !vm.spec().isWatched() && !vm.spec().plannedFailover())
                .map(host -> PlannedFailoverObstacles.notPermitted(vm.id(), host))
                .orElseGet(() -> Obstacles.notLive(vm.spec()));
        boolean othersFailOver = !vm.spec().isWatched()
                && !vm.spec().plannedFailover()
                && vm.phase().node().stream()
                        .flatMap(host -> view.vms().placedOn(host).stream())
                        .anyMatch(other -> permittedTarget(view, other).isPresent());
        return othersFailOver ? PlannedFailoverObstacles.besideOthers(obstacle) : obstacle;
    }
}
