package io.drover.api;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeWindowsStatus;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds the Windows failover clusters to a status. Each node reports its own roles, and all nodes and volumes. Pure. */
final class WindowsResponses {
    private WindowsResponses() {}

    /** Returns a node's place in its Windows cluster; empty if nothing says that it is in one. */
    static Optional<NodeWindowsStatus> of(NodeView node, ClusterView view) {
        boolean isPausedByDrover = node.record().windowsPause().isPresent();
        NodeWindowsStatus.Builder status = NodeWindowsStatus.newBuilder()
                .setState(WindowsNodeState.UNKNOWN.text())
                .setPausedByDrover(isPausedByDrover);
        Optional<WindowsCluster> reported =
                node.report().flatMap(NodeReport::windows).map(WindowsMembership::cluster);
        reported.ifPresent(cluster -> status.setCluster(cluster.name()).setNode(cluster.self()));
        if (reported.isEmpty() || !NodeStates.isHeard(node, view.now())) {
            return Optional.of(status.setTrouble("its agent does not report it").build())
                    .filter(unused -> reported.isPresent() || isPausedByDrover);
        }
        WindowsCluster cluster = reported.get();
        cluster.othersNotUp().forEach(other -> status.addOthersNotUp(WindowsCodec.toProto(other)));
        return Optional.of(status.setState(cluster.ownState().text())
                .setTrouble(cluster.trouble())
                .build());
    }

    static void addTo(GetStatusResponse.Builder status, ClusterView view) {
        Map<String, io.drover.proto.v1.WindowsCluster.Builder> byName = new TreeMap<>();
        for (NodeView node : view.nodes().values()) {
            node.report()
                    .flatMap(NodeReport::windows)
                    .filter(unused -> NodeStates.isHeard(node, view.now()))
                    .ifPresent(windows -> {
                        io.drover.proto.v1.WindowsCluster seen = WindowsCodec.toProto(windows.cluster());
                        byName.merge(
                                seen.getName(), seen.toBuilder(), (all, one) -> all.addAllRoles(one.getRolesList()));
                    });
        }
        byName.remove("");
        byName.values().forEach(status::addWindowsClusters);
    }
}
