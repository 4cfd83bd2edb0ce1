package io.drover.engine.coordinator.scheduling.targets;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.PlannedFailovers;
import io.drover.engine.coordinator.view.Replicas;
import io.drover.engine.coordinator.view.Reports;
import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.problem.Obstacle;
import io.drover.model.problem.Obstacles;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.vm.PlannedFailover;
import io.drover.model.vm.VmRecord;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Messages that explain why a VM that should be running is waiting. */
public final class WaitReasons {
    private WaitReasons() {}

    /** Returns the reason for a VM that another copy keeps from starting. */
    public static String forChoice(VmRecord vm) {
        Obstacle conflict = Obstacles.conflictingCopy(vm);
        return "waiting for an operator: " + conflict.why();
    }

    /** Explains that none of a VM's possible owners accepts VMs; empty if one does. */
    static Optional<String> forOwner(ClusterView view, VmRecord vm) {
        List<NodeId> owners = vm.spec().possibleOwners();
        List<String> closed = owners.stream()
                .flatMap(owner -> closed(view, owner).map(why -> owner + " " + why).stream())
                .toList();
        if (!owners.isEmpty() && closed.size() == owners.size()) {
            return Optional.of("waiting for a possible owner: " + String.join(", ", closed));
        }
        return Optional.empty();
    }

    private static Optional<String> closed(ClusterView view, NodeId node) {
        NodeView known = view.nodes().get(node);
        return known == null ? Optional.of("is unknown") : NodeStates.closed(known, view);
    }

    /** Explains that the VM's node cannot be proved down because too many voters are out of contact. */
    public static Optional<String> forQuorum(ClusterView view) {
        VoterSet voters = view.voters();
        List<NodeId> heard = voters.members().stream()
                .filter(voter -> Reports.isHeard(view, voter))
                .toList();
        if (voters.members().isEmpty() || heard.size() >= voters.majority()) {
            return Optional.empty();
        }
        return Optional.of("waiting for quorum: " + heard.size() + " of "
                + voters.members().size()
                + " voters are in contact, " + voters.majority() + " needed"
                + (heard.isEmpty()
                        ? ""
                        : " (" + heard.stream().map(NodeId::value).collect(Collectors.joining(", ")) + ")"));
    }

    /** Says what a VM that is off for a planned failover waits for. */
    public static String forPlannedFailover(ClusterView view, VmRecord vm, PlannedFailover planned) {
        NodeId host = vm.phase().node().orElseThrow();
        boolean isDown = view.node(host)
                .filter(node -> !NodeStates.isGone(node.record()))
                .isEmpty();
        if (planned.stage() == PlannedFailover.Stage.REVERSING && isDown) {
            return "waiting for " + host + ", which went down during the planned failover; " + planned.source()
                    + " has all its data";
        } else if (vm.replica().isFailoverPending()) {
            return Replicas.pendingFailover(view, vm);
        }
        return switch (planned.stage()) {
            case REVERSING -> "waiting for " + host + " to reverse replication";
            case CANCELLING ->
                "waiting for " + host + " to cancel the planned failover (" + planned.failure() + ")"
                        + PlannedFailovers.result(view, vm, host, ReplicaOrder.Kind.CANCEL)
                                .filter(result -> !result.isSuccess())
                                .map(result -> ": " + result.text())
                                .orElse("");
            case CHECKING, SYNCHRONIZING, NOT_BEGUN, CANCELLED, REVERSED, NOT_REVERSED ->
                "waiting for its last changes to reach " + planned.target();
        };
    }
}
