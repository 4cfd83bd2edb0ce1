package io.drover.engine.coordinator;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.model.NodeId;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaOrder.Kind;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import java.util.Optional;

/** Derives a host's order for a planned failover from the stored stage. The failover itself is ordered like any other. Pure. */
final class PlannedFailoverOrders {
    private PlannedFailoverOrders() {}

    /** Returns the order for one of the two hosts. */
    static Optional<ReplicaOrder> due(ClusterView view, VmRecord vm, PlannedFailover planned, NodeId host) {
        return (host.equals(planned.source()) ? forSource(vm, planned) : forTarget(view, vm, planned))
                .map(kind -> ReplicaOrder.planned(kind, vm.spec(), planned));
    }

    private static Optional<Kind> forSource(VmRecord vm, PlannedFailover planned) {
        return switch (planned.stage()) {
            case CHECKING -> Optional.of(Kind.CHECK);
            case SYNCHRONIZING -> when(vm.phase() instanceof Phase.Stopped, Kind.SYNCHRONIZE);
            // Somebody may be completing the failover by hand, and the preparation is what keeps the old copy off.
            case CANCELLING -> when(!vm.isBlockedByCopy(), Kind.CANCEL);
            case REVERSING -> Optional.of(Kind.READ);
            case NOT_BEGUN, CANCELLED, REVERSED, NOT_REVERSED -> Optional.empty();
        };
    }

    private static Optional<Kind> forTarget(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return switch (planned.stage()) {
            case CHECKING -> Optional.of(Kind.CHECK);
            // An earlier read could show the last changes of an attempt that was cancelled.
            case SYNCHRONIZING -> when(PlannedFailovers.hasSentLastChanges(view, vm, planned), Kind.READ);
            case REVERSING ->
                PlannedFailovers.mayReverse(view, vm, planned)
                        ? Optional.of(Kind.REVERSE)
                        : when(!vm.replica().isFailoverPending(), Kind.READ);
            case CANCELLING, NOT_BEGUN, CANCELLED, REVERSED, NOT_REVERSED -> Optional.empty();
        };
    }

    private static Optional<Kind> when(boolean isDue, Kind kind) {
        return isDue ? Optional.of(kind) : Optional.empty();
    }
}
