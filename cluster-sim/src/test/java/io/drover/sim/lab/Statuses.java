package io.drover.sim.lab;

import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.VmStatus;
import java.util.List;

/** Reads nodes and VMs out of a cluster's status. */
final class Statuses {
    private Statuses() {}

    /** A node's status. */
    static NodeStatus node(GetStatusResponse status, String name) {
        return status.getNodesList().stream()
                .filter(node -> node.getName().equals(name))
                .findFirst()
                .orElse(NodeStatus.getDefaultInstance());
    }

    /** A VM's status. */
    static VmStatus vm(GetStatusResponse status, String name) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getName().equals(name))
                .findFirst()
                .orElse(VmStatus.getDefaultInstance());
    }

    /** Names of the VMs on a node. */
    static List<String> on(GetStatusResponse status, String node) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getNode().equals(node))
                .map(VmStatus::getName)
                .toList();
    }

    static boolean isAllUp(GetStatusResponse status, int nodes) {
        return status.getQuorate()
                && !status.getCoordinator().isEmpty()
                && status.getNodesCount() == nodes
                && status.getNodesList().stream().allMatch(node -> node.getState() == NodeState.NODE_STATE_UP);
    }

    static String summary(GetStatusResponse status) {
        StringBuilder text = new StringBuilder("coordinator " + status.getCoordinator() + "\n");
        status.getNodesList()
                .forEach(node -> text.append(node.getName() + " " + node.getState() + " " + node.getHealth() + " "
                        + node.getMessage() + "\n"));
        status.getVmsList()
                .forEach(vm -> text.append(
                        vm.getName() + " " + vm.getState() + " " + vm.getNode() + " " + vm.getMessage() + "\n"));
        return text.toString();
    }
}
