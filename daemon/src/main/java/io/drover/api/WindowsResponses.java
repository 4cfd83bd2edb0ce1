package io.drover.api;

import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeStatus;
import io.drover.proto.v1.NodeWindowsStatus;
import java.util.Optional;

/** Adds the Windows failover clusters to a status. Pure. */
final class WindowsResponses {
    private WindowsResponses() {}

    /** Returns a node's place in its Windows cluster; empty if nothing says that it is in one. */
    static Optional<NodeWindowsStatus> of(NodeView node, ClusterView view) {
        Optional<WindowsCluster> reported =
                node.report().flatMap(NodeReport::windows).map(WindowsMembership::cluster);
        if (!WindowsClusters.isMember(node) && !new MaintenanceState(view).run().isAt(node.id())) {
            // Searching the other nodes' reports for each standalone host would take too long in a large cluster.
            return Optional.empty();
        }
        WindowsHost windows = new WindowsHost(view, node);
        return windows.cluster()
                .or(() -> Optional.of(WindowsCluster.unknown(WindowsClusters.nameOf(node), "its agent does not report")).filter(unused -> WindowsClusters.isMember(node)))
                .map(cluster -> NodeWindowsStatus.newBuilder()
                        .setCluster(reported.orElse(cluster).name())
                        .setNode(cluster.self())
                        .setState(cluster.ownState().text())
                        .setTrouble(cluster.trouble())
                        .setPausedByDrover(node.record().windowsPause().isPresent())
                        .setUpdateHoldup(windows.updateHoldup().orElse(""))
                        .setRefusal(WindowsDrains.refusal(view, node.id()).orElse(""))
                        .build());
    }

    /** Adds each Windows cluster, and gives the nodes that the status already has their roles. */
    static void addTo(GetStatusResponse.Builder status, ClusterView view) {
        WindowsClusters windows = new WindowsClusters(view);
        for (WindowsCluster cluster : windows.all()) {
            io.drover.proto.v1.WindowsCluster.Builder shown = WindowsCodec.toProto(cluster).toBuilder();
            shown.getNodesBuilderList().forEach(node -> node.setHost(hostOf(node.getName(), windows)));
            shown.getRolesBuilderList()
                    .forEach(role -> role.setHost(hostOf(role.getOwner(), windows))
                            .setMonitored(view.vm(VmId.of(role.getName())).isPresent()));
            status.addWindowsClusters(shown);
        }
        for (NodeStatus.Builder node : status.getNodesBuilderList()) {
            NodeView host = view.node(new NodeId(node.getName())).orElseThrow();
            windows.of(host).filter(unused -> node.hasWindows()).ifPresent(cluster -> {
                String name = WindowsClusters.nameOf(host);
                NodeWindowsStatus.Builder place = node.getWindowsBuilder()
                        .setStateInCluster(cluster.stateOf(name).text());
                cluster.roles().stream()
                        .filter(role -> role.owner().equalsIgnoreCase(name))
                        .forEach(role -> place.addRoles(role.name()));
            });
        }
    }

    private static String hostOf(String windowsNode, WindowsClusters windows) {
        return windows.host(windowsNode).map(host -> host.id().value()).orElse("");
    }
}
