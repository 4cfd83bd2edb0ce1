package io.drover.engine.coordinator;

import io.drover.engine.coordinator.scheduling.operations.OldCopyRelease;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.engine.coordinator.scheduling.targets.StartOrder;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.RollingUpdateState;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.StepState;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.Phase;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Derives the {@link NodeOrders} about Hyper-V Replica. They follow from stored records, so the record always changes first. Pure. */
public final class ReplicaOrders {
    private ReplicaOrders() {}

    /**
     * Returns the orders for the node that has sent this report.
     *
     * @param view asked only during a planned failover, or if the node's replication has an error
     */
    public static List<ReplicaOrder> due(
            Supplier<ClusterView> view, VmIndex vms, Collection<Operation> operations, NodeReport report) {
        Optional<NodeId> node = Optional.of(report.node());
        List<ReplicaOrder> orders = new ArrayList<>();
        List<VmRecord> failingOver = new ArrayList<>();
        for (VmRecord vm : vms.unsettled()) {
            vm.replica()
                    .underWay()
                    .filter(planned -> planned.involves(report.node()))
                    .flatMap(planned -> PlannedFailoverOrders.due(view.get(), vm, planned, report.node()))
                    .ifPresent(orders::add);
            if (vm.replica().isFailoverPending()) {
                if (Replicas.isOn(vm, report.node()) && !vm.isBlockedByCopy()) {
                    failingOver.add(vm);
                }
            } else if (needsPreparation(vm, report) || isReplacedAndWouldStart(vm, report)) {
                orders.add(ReplicaOrder.prepare(vm.spec()));
            } else if (needsDelay(vm, report)) {
                orders.add(ReplicaOrder.delayStart(vm));
            }
            if (hasOldCopyThatWouldStart(vm, report)) {
                orders.add(ReplicaOrder.prepare(vm.spec()));
            }
        }
        StartOrder.sorted(failingOver).forEach(vm -> orders.add(ReplicaOrder.failOver(vm.spec())));
        if (report.abilities().host().replications().values().stream().anyMatch(ReplicaOrders::hasError)) {
            orders.addAll(resumptions(view.get(), report));
        }
        for (Operation operation : operations) {
            orders.addAll(OldCopyRelease.orders(vms, operation, report));
            if (operation.kind() == OperationKind.REPLICA_TEST
                    && !operation.state().isFinal()) {
                operation.steps().stream()
                        .filter(step -> step.state() == StepState.RUNNING
                                && step.target().equals(node))
                        .flatMap(step -> Stream.ofNullable(vms.get(step.vm())))
                        .forEach(vm -> orders.add(ReplicaOrder.test(vm.spec(), operation.id())));
            }
        }
        return orders;
    }

    /** A reboot of the replica's host can leave a primary in error, and the next planned failover may be weeks away. */
    private static List<ReplicaOrder> resumptions(ClusterView view, NodeReport report) {
        Optional<NodeId> updated = new RollingUpdateState(view).catchingUp();
        return updated.isEmpty()
                ? List.of()
                : view.vms().placedOn(report.node()).stream()
                        .filter(vm -> vm.replica().underWay().isEmpty()
                                && PlannedFailoverPermission.permittedTarget(view, vm)
                                        .equals(updated)
                                && report.abilities()
                                        .host()
                                        .replicationOf(vm.spec())
                                        .filter(ReplicaOrders::hasError)
                                        .isPresent())
                        .map(vm -> ReplicaOrder.resume(vm.spec()))
                        .toList();
    }

    private static boolean hasError(Replication copy) {
        return copy.role() == ReplicationRole.PRIMARY && copy.state() == ReplicationState.ERROR;
    }

    private static boolean needsDelay(VmRecord vm, NodeReport report) {
        return vm.isReplicated()
                && !vm.spec().isWatched()
                && !(vm.phase() instanceof Phase.Migrating)
                && Replicas.isOn(vm, report.node())
                && startAction(vm, report).isImmediate();
    }

    /** A person has failed over outside Drover, and has yet to say which copy to keep. */
    private static boolean isReplacedAndWouldStart(VmRecord vm, NodeReport report) {
        return !vm.spec().isWatched()
                && Replicas.isOn(vm, report.node())
                && vm.otherCopies().stream().anyMatch(copy -> copy.blocksStart() && copy.isKnownToHaveRun())
                && startAction(vm, report).starts();
    }

    /** One that runs already is left to {@link OldCopies}, or to the person who has rejected it. */
    private static boolean hasOldCopyThatWouldStart(VmRecord vm, NodeReport report) {
        return vm.copyOn(report.node())
                        .filter(copy -> copy.state() == OtherCopy.State.OUTDATED)
                        .filter(copy ->
                                copy.isToBeSavedIfRunning() || !vm.spec().isWatched())
                        .isPresent()
                && startAction(vm, report).starts();
    }

    private static StartAction startAction(VmRecord vm, NodeReport report) {
        return report.abilities()
                .host()
                .replicationOf(vm.spec())
                .map(Replication::startAction)
                .orElse(StartAction.UNKNOWN);
    }

    /** A copy that is neither the VM nor its standby replica is left alone. */
    private static boolean needsPreparation(VmRecord vm, NodeReport report) {
        return vm.spec().prepareReplica()
                && !vm.spec().isWatched()
                && !(vm.phase() instanceof Phase.Migrating)
                && report.abilities()
                        .host()
                        .replicationOf(vm.spec())
                        .filter(copy -> copy.startAction().starts())
                        .filter(copy -> copy.role() == ReplicationRole.STANDBY || Replicas.isOn(vm, report.node()))
                        .isPresent();
    }
}
