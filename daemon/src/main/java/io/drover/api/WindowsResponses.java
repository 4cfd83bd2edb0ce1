package io.drover.api;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.report.NodeReport;
import io.drover.proto.v1.GetStatusResponse;
import java.util.Map;
import java.util.TreeMap;

/** Adds the Windows failover clusters to a status. Each node reports its own roles, and all nodes and volumes. Pure. */
final class WindowsResponses {
    private WindowsResponses() {}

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
