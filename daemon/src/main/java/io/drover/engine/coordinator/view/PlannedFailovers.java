package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.ReplicatedCopy;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What records and reports prove about a VM's planned failover. Only a host's answer to an order of the current attempt
 * counts, and only while that host is in contact. A survey is too old for that. Pure.
 */
public final class PlannedFailovers {
    /** After this long, both hosts have surveyed their copies again. */
    private static final Duration NEXT_SURVEY = Duration.ofMinutes(2);
    /** A VM that has not started by then waits for something else, and no longer holds up its host. */
    private static final Duration START_WAIT = Duration.ofMinutes(10);

    private PlannedFailovers() {}

    /** Returns a host's answer to an order of the VM's current attempt. */
    public static Optional<ReplicaResult> result(ClusterView view, VmRecord vm, NodeId host, ReplicaOrder.Kind kind) {
        return vm.replica()
                .underWay()
                .filter(planned -> view.node(host)
                        .filter(node -> NodeStates.isInContact(node, view))
                        .isPresent())
                .flatMap(planned -> Replicas.result(view, host, ReplicaOrder.planned(kind, vm.spec(), planned)));
    }

    private static Optional<ReplicatedCopy> copy(ClusterView view, VmRecord vm, NodeId host, ReplicaOrder.Kind kind) {
        return result(view, vm, host, kind).flatMap(ReplicaResult::copy);
    }

    /** Returns whether a host has found its copy replicating, in the role that it should have. */
    public static boolean hasPassedCheck(ClusterView view, VmRecord vm, NodeId host) {
        ReplicationRole role = Replicas.isOn(vm, host) ? ReplicationRole.PRIMARY : ReplicationRole.STANDBY;
        return copy(view, vm, host, ReplicaOrder.Kind.CHECK)
                .filter(copy -> copy.role() == role && copy.state() == ReplicationState.REPLICATING)
                .isPresent();
    }

    /** Returns whether the source's job has succeeded. The state alone appears as soon as that job begins. */
    public static boolean hasSentLastChanges(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return result(view, vm, planned.source(), ReplicaOrder.Kind.SYNCHRONIZE)
                .filter(result -> result.percent() == ReplicaResult.COMPLETE)
                .flatMap(ReplicaResult::copy)
                .filter(ReplicatedCopy::isPrepared)
                .isPresent();
    }

    public static boolean haveLastChangesArrived(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return copy(view, vm, planned.target(), ReplicaOrder.Kind.READ)
                .filter(copy -> copy.role() == ReplicationRole.STANDBY && copy.isPlanned())
                .filter(copy -> copy.state() != ReplicationState.IN_TRANSITION)
                .isPresent();
    }

    /** Returns the old copy, as its host has just read it after the failover. */
    public static Optional<ReplicatedCopy> oldCopy(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return copy(view, vm, planned.source(), ReplicaOrder.Kind.READ);
    }

    /** Returns whether a reversal would overwrite only what the new copy has too. */
    public static boolean mayReverse(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return !vm.replica().isFailoverPending()
                && vm.conflictingHosts().isEmpty()
                && oldCopy(view, vm, planned)
                        // A reversal that has failed halfway has made it a replica already.
                        .filter(old -> old.isPrepared() || old.role() == ReplicationRole.STANDBY)
                        .isPresent();
    }

    /** The answer to the reversal may be lost, so the new copy's role decides. */
    public static boolean isReversed(ClusterView view, VmRecord vm, PlannedFailover planned) {
        return copy(view, vm, planned.target(), ReplicaOrder.Kind.REVERSE)
                .or(() -> copy(view, vm, planned.target(), ReplicaOrder.Kind.READ))
                .filter(copy ->
                        copy.role() == ReplicationRole.PRIMARY && copy.state() != ReplicationState.IN_TRANSITION)
                .isPresent();
    }

    /** Returns whether a planned failover has ended, and the VM has yet to start after it. */
    public static boolean owesStart(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                && vm.desired() == DesiredState.RUNNING
                && vm.replica()
                        .planned()
                        .filter(planned -> planned.owesStart().equals(OptionalLong.of(vm.generation())))
                        .isPresent();
    }

    /** Returns whether the hosts' surveys may show a state that a planned failover has only passed through. */
    public static boolean mayOutdateSurveys(ClusterView view, VmRecord vm) {
        return vm.replica()
                .planned()
                .filter(planned -> switch (planned.stage()) {
                    case SYNCHRONIZING, CANCELLING, REVERSING -> true;
                    case CANCELLED, REVERSED ->
                        view.now().isBefore(planned.since().plus(NEXT_SURVEY));
                    case CHECKING, NOT_BEGUN, NOT_REVERSED -> false;
                })
                .isPresent();
    }

    /** Returns whether a planned failover began so lately that the surveys may still show the one whose record it replaced. */
    public static boolean hasJustBegun(ClusterView view, VmRecord vm) {
        return vm.replica()
                .underWay()
                .filter(planned -> planned.stage() == PlannedFailover.Stage.CHECKING
                        && view.now().isBefore(planned.since().plus(NEXT_SURVEY)))
                .isPresent();
    }

    /** Returns whether a planned failover needs a host to stay up. */
    public static boolean needs(ClusterView view, VmRecord vm, NodeId host) {
        return vm.replica()
                .planned()
                .filter(planned -> planned.isUnderWay()
                        ? planned.involves(host)
                        : owesStart(vm)
                                && Replicas.isOn(vm, host)
                                && view.now().isBefore(planned.since().plus(START_WAIT)))
                .isPresent();
    }

    /** Returns the VMs whose planned failovers need a host to stay up. */
    public static List<VmRecord> needing(ClusterView view, VmIndex vms, NodeId host) {
        return vms.unsettled().stream().filter(vm -> needs(view, vm, host)).toList();
    }
}
