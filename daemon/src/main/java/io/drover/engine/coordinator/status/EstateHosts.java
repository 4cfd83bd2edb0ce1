package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.engine.windows.WindowsPicture;
import io.drover.model.NodeId;
import io.drover.model.inspection.EstateFinding;
import io.drover.model.inspection.EstateReport;
import io.drover.model.inspection.EstateVerdict;
import io.drover.model.inspection.InspectionCheck;
import io.drover.model.inspection.InspectionCheck.Outcome;
import io.drover.model.report.HostReading;
import io.drover.model.report.HostReading.Part;
import io.drover.model.windows.WindowsCluster;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The hosts that share one verdict of an inspection.
 *
 * @param cluster the Windows cluster whose nodes they are; empty for a Replica pair and a lone host
 * @param read those that have answered
 */
record EstateHosts(Optional<WindowsCluster> cluster, SortedMap<NodeId, HostReading> read, List<HostReading> unread) {
    /** Returns the Windows clusters that answer, then the other hosts with the partners of their replicas. */
    static List<EstateHosts> among(List<HostReading> hosts, ReadHosts read, WindowsClusters windows) {
        List<EstateHosts> estates = new ArrayList<>();
        List<HostReading> left = new ArrayList<>(hosts);
        for (WindowsCluster cluster : windows.all()) {
            List<HostReading> nodes = left.stream()
                    .filter(host -> cluster.nodes().stream()
                            .anyMatch(node -> node.name().equalsIgnoreCase(HostGroups.computerOf(host))))
                    .toList();
            left.removeAll(nodes);
            estates.add(of(Optional.of(cluster), nodes, read));
        }
        HostGroups.partners(left).forEach(group -> estates.add(of(Optional.empty(), group, read)));
        return estates;
    }

    private static EstateHosts of(Optional<WindowsCluster> cluster, List<HostReading> hosts, ReadHosts all) {
        SortedMap<NodeId, HostReading> read = new TreeMap<>(all.readings());
        read.values().retainAll(hosts);
        return new EstateHosts(
                cluster,
                read,
                hosts.stream().filter(host -> !host.has(Part.HOST)).toList());
    }

    Stream<HostReading> all() {
        return Stream.concat(read.values().stream(), unread.stream());
    }

    EstateReport.Kind kind() {
        if (cluster.isPresent()) {
            return EstateReport.Kind.WINDOWS_CLUSTER;
        }
        return all().count() > 1 ? EstateReport.Kind.REPLICA_PAIR : EstateReport.Kind.HOST;
    }

    /** Returns the verdict. No entry accepts a cluster without quorum, or an estate of which nothing is known. */
    EstateVerdict verdict(List<EstateFinding> findings) {
        if (read.isEmpty()) {
            return EstateVerdict.UNREACHABLE;
        }
        return cluster.isEmpty() && all().flatMap(host -> host.gaps().stream()).anyMatch(HostReading.Gap::isServiceDown)
                ? EstateVerdict.NO_CLUSTER
                : EstateVerdict.of(findings);
    }

    /** Returns the outcome of each check that applies. One passes only if every host has told what it needs. */
    SortedMap<InspectionCheck, Outcome> checks(List<EstateFinding> findings, WindowsClusters windows) {
        SortedMap<InspectionCheck, Outcome> outcomes = new TreeMap<>();
        for (InspectionCheck check : InspectionCheck.values()) {
            if (applies(check, windows)) {
                outcomes.put(check, all().allMatch(check::isAnsweredBy) ? Outcome.PASSED : Outcome.NOT_CHECKED);
            }
        }
        findings.forEach(finding ->
                outcomes.merge(finding.check(), finding.outcome(), BinaryOperator.minBy(Comparator.naturalOrder())));
        return outcomes;
    }

    private boolean applies(InspectionCheck check, WindowsClusters windows) {
        return switch (check) {
            case STORAGE ->
                cluster.map(windows::picture)
                        .filter(WindowsPicture::hasSpacesDirect)
                        .isPresent();
            case SHARED_VOLUMES ->
                cluster.filter(its -> !its.volumes().isEmpty()).isPresent();
            case NODES, QUORUM, NETWORKS, ROLES, MOVES -> cluster.isPresent();
            case REPLICATION ->
                read.values().stream()
                        .anyMatch(host -> !host.abilities().replications().isEmpty() || !host.has(Part.REPLICATION));
            case READING, OTHER_VMS, GUESTS, HARDWARE, EVENTS, SWITCHES, LOCAL_VOLUMES, CHECKPOINTS, PATCHES -> true;
        };
    }
}
