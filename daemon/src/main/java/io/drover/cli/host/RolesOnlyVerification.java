package io.drover.cli.host;

import io.drover.proto.v1.Care;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.HostFinding;
import io.drover.proto.v1.HostFindingState;
import io.drover.proto.v1.HostVerification;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.NodeStatus;
import java.util.List;
import java.util.Optional;

/**
 * Verifies nodes of a Windows failover cluster while Drover has no VM of its own. Windows migrates its roles without
 * delegation and with its own settings, so all that Drover needs there is that cluster's answer.
 */
final class RolesOnlyVerification {
    private RolesOnlyVerification() {}

    /**
     * Returns one finding for each host, or empty if Drover's own live migration has to be verified.
     *
     * @param node the only node to verify; empty for all
     */
    static Optional<HostVerification> of(GetStatusResponse status, String node) {
        List<NodeStatus> hosts = status.getNodesList().stream()
                .filter(each ->
                        !each.getWitness() && (node.isEmpty() || each.getName().equals(node)))
                .toList();
        boolean isRolesOnly = status.getVmsList().stream().allMatch(vm -> vm.getCare() == Care.CARE_WATCHED)
                && hosts.stream().anyMatch(NodeStatus::hasWindows)
                && hosts.stream().filter(RolesOnlyVerification::reports).allMatch(NodeStatus::hasWindows);
        return isRolesOnly
                ? Optional.of(HostVerification.newBuilder()
                        .addAllFindings(hosts.stream()
                                .map(RolesOnlyVerification::finding)
                                .toList())
                        .build())
                : Optional.empty();
    }

    private static boolean reports(NodeStatus host) {
        return host.getState() == NodeState.NODE_STATE_UP || host.getState() == NodeState.NODE_STATE_PAUSED;
    }

    private static HostFinding finding(NodeStatus host) {
        HostFinding.Builder finding = HostFinding.newBuilder()
                .setHost(host.getName())
                .setCheck("Windows cluster")
                .setState(HostFindingState.HOST_FINDING_STATE_BLOCKED);
        if (!reports(host)) {
            finding.setCheck("answer").setText("the node is not up").setRemedy("drover node show " + host.getName());
        } else if (!host.getWindows().getTrouble().isEmpty()) {
            finding.setText("it does not answer the agent: " + host.getWindows().getTrouble())
                    .setRemedy("start the cluster service, and give the agents' account full access to that cluster");
        } else {
            finding.setState(HostFindingState.HOST_FINDING_STATE_OK)
                    .setText(host.getWindows().getCluster() + " answers the agent");
        }
        return finding.build();
    }
}
