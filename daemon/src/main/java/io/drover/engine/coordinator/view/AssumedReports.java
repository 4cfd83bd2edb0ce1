package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestReportBuilder;
import io.drover.model.report.NodeReport;
import io.drover.model.report.NodeReportBuilder;
import io.drover.model.report.ResourceReport;
import io.drover.model.report.ResourceReportBuilder;
import io.drover.model.vm.GuestState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The reports that hosts would send after doing as they are asked. Only previews assume them. Used by one thread. */
public final class AssumedReports {
    private final ClusterView view;
    private final Map<NodeId, Map<VmId, GuestReport>> guests = new HashMap<>();
    private final Map<NodeId, Long> freed = new HashMap<>();

    public AssumedReports(ClusterView view) {
        this.view = view;
    }

    /** Assumes that a host has put a running guest under its lease. */
    public void list(NodeId node, VmId vm) {
        guestsOf(node)
                .computeIfPresent(
                        vm,
                        (id, guest) -> guest.state() == GuestState.RUNNING
                                ? GuestReportBuilder.builder(guest)
                                        .isListed(true)
                                        .isExpected(true)
                                        .build()
                                : guest);
    }

    private Map<VmId, GuestReport> guestsOf(NodeId node) {
        return guests.computeIfAbsent(
                node, id -> new TreeMap<>(view.node(id).map(NodeView::guests).orElse(Map.of())));
    }

    /** Returns the view with the assumed reports. A host that has not reported stays silent. */
    public ClusterView view() {
        if (guests.isEmpty()) {
            return view;
        }
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        guests.keySet()
                .forEach(id -> nodes.computeIfPresent(
                        id,
                        (unused, node) -> new NodeView(
                                node.record(), node.live(), node.heard().map(heard -> assumed(id, heard)))));
        return view.reportedBy(nodes);
    }

    private NodeView.Heard assumed(NodeId node, NodeView.Heard heard) {
        ResourceReport resources = heard.report().resources();
        NodeReport report = NodeReportBuilder.builder(heard.report())
                .guests(List.copyOf(guestsOf(node).values()))
                .resources(ResourceReportBuilder.builder(resources)
                        .memoryAvailable(resources.memoryAvailable() + freed.getOrDefault(node, 0L))
                        .build())
                .build();
        return new NodeView.Heard(report, heard.at());
    }
}
