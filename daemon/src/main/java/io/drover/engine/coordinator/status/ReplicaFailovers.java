package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.problem.ReplicaOutcome;
import io.drover.model.vm.Phase;
import io.drover.model.vm.ReplicationRole;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The recent unplanned failovers of one host's VMs to their replicas. It goes by their operations, because a planned
 * failover changes a VM's record in the same way, and loses nothing. Pure.
 *
 * @param orderedAt when the last of them was ordered
 * @param steps the last of each VM that has failed over, or is about to
 */
record ReplicaFailovers(Instant orderedAt, Map<VmId, OperationStep> steps) {
    static final ReplicaFailovers NONE = new ReplicaFailovers(Instant.MIN, Map.of());

    /** Returns those that are running or have ended after a time, by the host that the VMs have left. */
    static Map<NodeId, ReplicaFailovers> after(Instant time, ClusterView view) {
        List<Operation> recent = view.operations().values().stream()
                .filter(operation -> operation.kind() == OperationKind.REPLICA_FAILOVER
                        && operation.finishedAt().map(time::isBefore).orElse(true))
                .sorted(Comparator.comparing(Operation::createdAt))
                .toList();
        Map<NodeId, ReplicaFailovers> byHost = new HashMap<>();
        for (Operation operation : recent) {
            Map<NodeId, Map<VmId, OperationStep>> steps = new HashMap<>();
            operation.steps().stream()
                    .filter(step -> hasFailedOver(step) || !step.state().isFinal())
                    .forEach(step -> steps.computeIfAbsent(
                                    step.source().orElseThrow(),
                                    host -> new TreeMap<>(byHost.getOrDefault(host, NONE).steps))
                            .put(step.vm(), step));
            steps.forEach((host, own) -> byHost.put(host, new ReplicaFailovers(operation.createdAt(), own)));
        }
        return byHost;
    }

    /** The only attempt that counts begins once the VM's record names the replica. The wait for a live host does not. */
    private static boolean hasFailedOver(OperationStep step) {
        return step.attempts() > 0;
    }

    boolean isUnderWay(VmId vm) {
        OperationStep step = steps.get(vm);
        return step != null && !step.state().isFinal();
    }

    /** Takes the host's VMs for which no failover has been ordered. */
    ReplicaOutcome outcome(List<VmId> undecided, ClusterView view) {
        List<ReplicaOutcome.Loss> losses = steps.values().stream()
                .filter(ReplicaFailovers::hasFailedOver)
                .map(step -> new ReplicaOutcome.Loss(step.vm(), step.safeUntil(), step.unreplicatedDisks()))
                .toList();
        return new ReplicaOutcome(
                undecided, losses, steps.values().stream().anyMatch(step -> isInProgress(step, view)));
    }

    /** The news waits for the new host's next survey, so that the missing replication goes into the same message. */
    private static boolean isInProgress(OperationStep step, ClusterView view) {
        return !step.state().isFinal()
                || view.vm(step.vm())
                        .filter(vm -> vm.phase() instanceof Phase.Placed
                                && vm.phase().node().equals(step.target()))
                        .flatMap(vm -> step.target()
                                .flatMap(view::node)
                                .flatMap(host -> host.abilities().replicationOf(vm.spec())))
                        .filter(copy -> copy.role() == ReplicationRole.STANDBY)
                        .isPresent();
    }
}
