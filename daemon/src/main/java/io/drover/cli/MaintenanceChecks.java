package io.drover.cli;

import io.drover.cli.output.StateLabels;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HealthLevel;
import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.QuorumStatus;
import io.drover.proto.v1.VmStatus;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Says from a status whether a maintenance run may go on. The command and the simulator both ask here. Pure. */
public final class MaintenanceChecks {

    private MaintenanceChecks() {}

    /** Returns why the quorum cannot spare a host. One that never could, as with two hosts, only has to be complete. */
    public static Optional<String> lackOfQuorum(GetStatusResponse status, String node) {
        if (status.getCoordinator().isEmpty()) {
            return Optional.of("there is no coordinator");
        }
        QuorumStatus quorum = status.getQuorum();
        boolean votes = quorum.getVotersList().stream()
                .anyMatch(voter -> voter.getAlive() && voter.getNode().equals(node));
        boolean isComplete = quorum.getAlive() == quorum.getVotersCount()
                && (quorum.getVotersCount() > 2 || absentHost(status, node).isEmpty());
        return quorum.getSpare() >= (votes ? 1 : 0) || isComplete ? Optional.empty() : Optional.of(quorum.getText());
    }

    /**
     * Returns why a host's room cannot be spared while another host is missing.
     *
     * @param staying returns the VMs that a drain would leave on the host now; asked only while a host is missing
     */
    public static Optional<String> lackOfRoom(GetStatusResponse status, String node, Supplier<Set<String>> staying) {
        return absentHost(status, node).flatMap(absent -> {
            Set<String> blocked = staying.get();
            return status.getVmsList().stream()
                    .filter(vm -> blocked.contains(vm.getName())
                            ? couldMove(vm)
                            : vm.getMessage().startsWith("waiting for capacity"))
                    .findFirst()
                    .map(vm -> "node " + absent + " is missing, and VM " + vm.getName() + " finds no room without "
                            + node);
        });
    }

    private static boolean couldMove(VmStatus vm) {
        return vm.getSpec().getLiveMigratable() && vm.getObstacle().isEmpty();
    }

    private static Optional<String> absentHost(GetStatusResponse status, String node) {
        return status.getNodesList().stream()
                .filter(other -> !other.getName().equals(node))
                .filter(other -> other.getState() == NodeState.NODE_STATE_DOWN
                        || other.getState() == NodeState.NODE_STATE_ISOLATED)
                .map(NodeStatus::getName)
                .findFirst();
    }

    /**
     * Returns why a host is not ready for its VMs yet.
     *
     * @param rebootedAs its incarnation when it was told to reboot; 0 if it was not
     */
    public static Optional<String> absence(GetStatusResponse status, String node, long rebootedAs) {
        NodeStatus host = node(status, node);
        if (host.getIncarnation() <= rebootedAs) {
            return Optional.of("its agent has not restarted");
        }
        boolean isBack = !status.getCoordinator().isEmpty()
                && (host.getState() == NodeState.NODE_STATE_PAUSED || host.getState() == NodeState.NODE_STATE_UP)
                && host.getLease() == LeaseState.LEASE_STATE_HELD
                && host.getClosedForCount() == 0
                && host.getHealthValue() < HealthLevel.HEALTH_LEVEL_CRITICAL_VALUE;
        return isBack
                ? Optional.empty()
                : Optional.of("it is " + StateLabels.lower(host.getState())
                        + (host.getMessage().isEmpty() ? "" : ", " + host.getMessage()));
    }

    /** Returns a node's status, which is empty if the cluster has no such node. */
    public static NodeStatus node(GetStatusResponse status, String node) {
        return status.getNodesList().stream()
                .filter(each -> each.getName().equals(node))
                .findFirst()
                .orElse(NodeStatus.getDefaultInstance());
    }
}
