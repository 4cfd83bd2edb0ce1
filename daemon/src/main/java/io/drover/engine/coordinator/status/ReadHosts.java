package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.GuestReport;
import io.drover.model.report.HealthReport;
import io.drover.model.report.HostReading;
import io.drover.model.report.LeaseReport;
import io.drover.model.report.NodeReport;
import io.drover.model.report.PollReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Hosts that were read from outside, as a coordinator would see them if each had just reported through a new agent. */
final class ReadHosts {
    private final SortedMap<NodeId, HostReading> readings = new TreeMap<>();
    private final SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
    private final Instant now;

    /** Leaves out those that have told nothing. The reserve is the memory that an agent never gives to VMs. A host whose
     * computer name is among the namesakes goes by its full name. */
    ReadHosts(List<HostReading> all, Set<String> namesakes, long memoryReserve, Instant now) {
        this.now = now;
        for (HostReading host : all) {
            if (host.has(HostReading.Part.HOST)) {
                String computer = host.abilities().computer();
                String name = namesakes.contains(computer) ? host.name() : computer;
                NodeId id = NodeId.ofComputer(name);
                readings.put(id, host);
                nodes.put(id, node(id, host, copies(host, all), memoryReserve));
            }
        }
    }

    SortedMap<NodeId, HostReading> readings() {
        return readings;
    }

    /** Returns the view of a cluster with the default settings, and with these VMs. */
    ClusterView view(Map<VmId, VmRecord> vms) {
        return view(nodes, vms);
    }

    /** Returns the view of some hosts alone. */
    ClusterView viewOf(Set<NodeId> hosts) {
        SortedMap<NodeId, NodeView> some = new TreeMap<>(nodes);
        some.keySet().retainAll(hosts);
        return view(some, Map.of());
    }

    private ClusterView view(SortedMap<NodeId, NodeView> hosts, Map<VmId, VmRecord> vms) {
        return new ClusterView(
                1, now, now, ClusterSettings.DEFAULTS, hosts, vms, new TreeMap<>(), VoterSet.NONE, new TreeMap<>());
    }

    /** Returns the VMs that run on other hosts, and of which this host has a replica or a restored backup. */
    private static Set<VmId> copies(HostReading host, List<HostReading> all) {
        Set<String> atRest = host.guests().stream()
                .filter(guest -> !guest.isInMemory() && !guest.identifier().isEmpty())
                .map(GuestReport::identifier)
                .collect(Collectors.toSet());
        return all.stream()
                .flatMap(other -> other.guests().stream())
                .filter(guest -> guest.isInMemory() && atRest.contains(guest.identifier()))
                .map(GuestReport::vm)
                .collect(Collectors.toSet());
    }

    private NodeView node(NodeId id, HostReading host, Set<VmId> copies, long memoryReserve) {
        NodeRecord record = NodeRecord.unseen(id, false).joined();
        // Unknown memory must not pass for a lack of it. Without a total, no move there is checked.
        boolean hasResources = host.has(HostReading.Part.MEMORY) && host.has(HostReading.Part.SWITCHES);
        long total = host.memoryFree()
                + host.guests().stream().mapToLong(GuestReport::memory).sum();
        long available = host.has(HostReading.Part.MEMORY) ? host.memoryFree() - memoryReserve : Long.MAX_VALUE;
        NodeReport report = new NodeReport(
                id,
                record.incarnation(),
                1,
                host.guests(),
                List.of(),
                new TreeMap<>(),
                new ResourceReport(
                        hasResources ? Math.max(1, total) : 0, available, host.cpus(), 0, host.switches(), Map.of()),
                new LeaseReport(
                        LeaseState.HELD, Optional.empty(), VoterSet.NONE, 0, List.of(), 0, List.of(), 0, false, 0),
                new HealthReport(List.of(), List.of(), false, Duration.ZERO, Map.of(), Map.of(), PollReport.CURRENT),
                new AbilityReport(host.abilities().withCopies(copies), 0, false, "", false, true, false),
                "",
                "",
                "",
                List.of(),
                host.windows(),
                0,
                Optional.empty(),
                Optional.empty());
        LiveNode live = new LiveNode(id, record.incarnation(), "", "", "");
        return new NodeView(record, Optional.of(live), Optional.of(new NodeView.Heard(report, now)));
    }
}
