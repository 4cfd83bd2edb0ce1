package io.drover.api;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeReport;
import io.drover.model.WindowsCluster;
import io.drover.model.WindowsMembership;
import io.drover.proto.v1.GetStatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Adds the Windows failover clusters to a status. Each node reports its own roles, and all nodes and volumes. Pure. */
final class WindowsResponses {
    private WindowsResponses() {}

    static void addTo(GetStatusResponse.Builder status, ClusterView view, List<String> problems) {
        Map<String, io.drover.proto.v1.WindowsCluster.Builder> byName = new TreeMap<>();
        for (NodeView node : view.nodes().values()) {
            node.report()
                    .flatMap(NodeReport::windows)
                    .filter(unused -> NodeStates.isHeard(node, view.now()))
                    .ifPresent(windows -> {
                        problem(node, windows).ifPresent(problems::add);
                        io.drover.proto.v1.WindowsCluster seen = WindowsCodec.toProto(windows.cluster());
                        byName.merge(
                                seen.getName(), seen.toBuilder(), (all, one) -> all.addAllRoles(one.getRolesList()));
                    });
        }
        byName.remove("");
        byName.values().forEach(status::addWindowsClusters);
    }

    private static Optional<String> problem(NodeView node, WindowsMembership windows) {
        String subject = "the Windows cluster of node " + node.id();
        WindowsCluster cluster = windows.cluster();
        if (!cluster.trouble().isEmpty()) {
            return Optional.of(subject + " does not answer: " + cluster.trouble());
        }
        return windows.obeyed()
                .filter(order ->
                        order.failback().isPresent() && !windows.refusal().isEmpty())
                .filter(unused -> node.record().windowsPause().isPresent())
                .map(order -> subject + " has not resumed it; run: " + order.cmdlet(cluster.self()));
    }
}
