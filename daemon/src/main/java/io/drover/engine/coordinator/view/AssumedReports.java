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
import io.drover.model.vm.VmSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The reports that hosts would send after doing as they are asked. Only previews assume them. Used by one thread. */
public final class AssumedReports {
    private final Map<NodeId, List<Consumer<Map<VmId, GuestReport>>>> changes = new HashMap<>();

    /** Assumes that a host has put a guest under its lease, if it runs. */
    public void list(NodeId node, VmId vm) {
        change(
                node,
                guests -> guests.computeIfPresent(
                        vm,
                        (id, guest) -> guest.state() == GuestState.RUNNING
                                ? GuestReportBuilder.builder(guest)
                                        .isListed(true)
                                        .isExpected(true)
                                        .build()
                                : guest));
    }

    /** Assumes that a host runs a guest, and is not busy with it. */
    public void run(NodeId node, VmSpec vm) {
        change(
                node,
                guests -> guests.put(
                        vm.id(), new GuestReport(vm.id(), GuestState.RUNNING, vm.memory(), "", Optional.empty())));
    }

    /** Assumes that a guest has left a host. */
    public void remove(NodeId node, VmId vm) {
        change(node, guests -> guests.remove(vm));
    }

    private void change(NodeId node, Consumer<Map<VmId, GuestReport>> change) {
        changes.computeIfAbsent(node, _ -> new ArrayList<>()).add(change);
    }

    /** Returns a view with the assumed reports. A host that has not reported stays silent. */
    public ClusterView appliedTo(ClusterView view) {
        if (changes.isEmpty()) {
            return view;
        }
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>(view.nodes());
        changes.forEach((id, list) -> nodes.computeIfPresent(
                id,
                (_, node) ->
                        new NodeView(node.record(), node.live(), node.heard().map(heard -> assumed(heard, list)))));
        return view.reportedBy(nodes);
    }

    private static NodeView.Heard assumed(NodeView.Heard heard, List<Consumer<Map<VmId, GuestReport>>> changes) {
        Map<VmId, GuestReport> guests = new TreeMap<>(heard.guests());
        changes.forEach(change -> change.accept(guests));
        ResourceReport resources = heard.report().resources();
        long freed = memoryOf(heard.guests()) - memoryOf(guests);
        NodeReport report = NodeReportBuilder.builder(heard.report())
                .guests(List.copyOf(guests.values()))
                .resources(ResourceReportBuilder.builder(resources)
                        .memoryAvailable(resources.memoryAvailable() + freed)
                        .build())
                .build();
        return new NodeView.Heard(report, heard.at());
    }

    private static long memoryOf(Map<VmId, GuestReport> guests) {
        return guests.values().stream()
                .filter(GuestReport::isInMemory)
                .mapToLong(GuestReport::memory)
                .sum();
    }
}
