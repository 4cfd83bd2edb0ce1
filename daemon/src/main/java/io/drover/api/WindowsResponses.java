package io.drover.api;

import io.drover.engine.coordinator.scheduling.operations.WindowsDrains;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.MaintenanceState;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsHost;
import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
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
        Optional<WindowsCluster> reported =
                node.report().flatMap(NodeReport::windows).map(WindowsMembership::cluster);
        if (reported.isEmpty() && !new MaintenanceState(view).run().isAt(node.id())) {
            // Searching the other nodes' reports for each standalone host would take too long in a large cluster.
            return Optional.empty();
        }
        WindowsHost windows = new WindowsHost(view, node);
        return windows.cluster()
                .or(() -> reported.map(last -> WindowsCluster.unknown(last.self(), "its agent does not report")))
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
