package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.ReplicaObstacles;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.report.ReplicaResult;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.OtherCopy;
import io.drover.model.vm.ProtectionLevel;
import io.drover.model.vm.ReplicaRecord;
import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.ReplicationState;
import io.drover.model.vm.Vitals;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the Hyper-V replicas of VMs in the hosts' reports. Pure. */
public final class Replicas {
    private Replicas() {}

    /**
     * A replica that receives a VM's changes, on a node that is in contact.
     *
     * @param replication from the host's last survey; unknown if there is none
     */
    public record Standby(NodeView host, Replication replication) {
        /** Returns the time, by the coordinator's clock, after which the guest's writes may be missing. */
        public Optional<Instant> safeUntil() {
            return replication.dataAge().map(host.heard().orElseThrow().at()::minus);
        }
    }

    /** Returns a VM's standby replicas. With extended replication there are two, and the first replica comes first. */
    public static List<Standby> of(ClusterView view, VmRecord vm) {
        List<Standby> found = new ArrayList<>();
        for (OtherCopy other : vm.otherCopies()) {
            CopyStates.report(view, vm, other.node())
                    .filter(copy -> copy.role() == ReplicationRole.STANDBY
                            && !copy.definition().isEmpty()
                            && !isOn(vm, other.node()))
                    .ifPresent(copy -> {
                        NodeView host = view.node(other.node()).orElseThrow();
                        found.add(new Standby(
                                host,
                                host.abilities()
                                        .replicationOf(vm.spec())
                                        .orElseGet(() -> Replication.unknown(copy.role()))));
                    });
        }
        found.sort(Comparator.comparing(standby -> standby.replication().isExtendedReplica()));
        return found;
    }

    /**
     * Returns the host of a VM's replica. If no node reports one, that is the host of a copy that may be the replica: one
     * that somebody has started in the VM's place, or an idle one on a host that is out of contact.
     */
    public static Optional<NodeId> hostOf(ClusterView view, VmRecord vm) {
        return of(view, vm).stream()
                .map(standby -> standby.host().id())
                .findFirst()
                .or(() -> vm.otherCopies().stream()
                        .filter(copy -> copy.isInConflict()
                                || (copy.state() == OtherCopy.State.IDLE
                                        && CopyStates.report(view, vm, copy.node())
                                                .isEmpty()))
                        .map(OtherCopy::node)
                        .findFirst());
    }

    /** Returns what in a replica's own state rules out a failover to it. */
    public static Optional<Obstacle> refusal(VmSpec vm, NodeId host, Replication replica) {
        if (replica.hasTestCopy()) {
            return Optional.of(ReplicaObstacles.testFailover(vm, host));
        }
        return replica.state() == ReplicationState.REPLICATING
                        || replica.state().isInterrupted()
                ? Optional.empty()
                : Optional.of(ReplicaObstacles.notReady(vm, replica.state(), host));
    }

    /** Returns a VM's last test failover if it has failed. A guest that never sends a heartbeat fails every test, which proves nothing. */
    public static Optional<ReplicaRecord.TestResult> failedTest(ClusterView view, VmRecord vm) {
        return vm.replica().lastTest().filter(test -> !test.hasPassed() && !runsWithoutHeartbeat(view, vm));
    }

    private static boolean runsWithoutHeartbeat(ClusterView view, VmRecord vm) {
        return vm.phase()
                .node()
                .flatMap(host -> Reports.guest(view, vm.id(), host))
                .filter(guest -> guest.state() == GuestState.RUNNING && guest.vitals() == Vitals.UNKNOWN)
                .isPresent();
    }

    /** Returns whether a node owns a VM, or was its last owner. */
    public static boolean isOn(VmRecord vm, NodeId node) {
        return vm.phase().node().equals(Optional.of(node));
    }

    /** Returns whether any VM of a node has a replica that Drover could fail over to, and no other way to fail over. */
    public static boolean canRecoverAny(ClusterView view, NodeId node) {
        return view.vms().unsettled().stream()
                .anyMatch(vm -> isOn(vm, node)
                        && vm.spec().effectiveLevel() == ProtectionLevel.MOVED
                        && !of(view, vm).isEmpty());
    }

    /** Returns how a node's last attempt at an order ended. */
    public static Optional<ReplicaResult> result(ClusterView view, NodeId node, ReplicaOrder order) {
        return view.node(node).stream()
                .flatMap(host -> host.abilities().replicaResults().stream())
                .filter(result -> result.order().equals(order))
                .findFirst();
    }

    /** Says what a VM waits for while its failover is pending. */
    public static String pendingFailover(ClusterView view, VmRecord vm) {
        NodeId host = vm.phase().node().orElseThrow();
        return "waiting for " + host + " to fail over to its replica"
                + result(view, host, ReplicaOrder.failOver(vm.spec()))
                        .filter(result -> !result.isSuccess())
                        .map(result -> ": " + result.text())
                        .orElse("");
    }
}
