package io.drover.engine.coordinator;

import io.drover.model.NodeId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.ObserverReport;
import io.drover.model.report.ShareReach;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Shares;
import io.drover.model.vm.VmSpec;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What a {@link FakeHost} finds out about silent hosts. Its results are true and take no time. */
public final class FakeObserver {
    private final ClusterModel cluster;
    private final FakeHost host;
    private List<HostEndpoint> endpoints = List.of();
    private List<ObservationOrder> orders = List.of();
    private Set<NodeId> unanswered = Set.of();

    FakeObserver(ClusterModel cluster, FakeHost host) {
        this.cluster = cluster;
        this.host = host;
    }

    /** Lets other nodes probe this host, which answers while it has power and a network. */
    public void publishEndpoint() {
        endpoints = List.of(new HostEndpoint("smb://" + host.id() + ":445", "guid-" + host.id()));
    }

    /** Reports that its trials of a running host get no answer. */
    public void getsNoAnswerFrom(NodeId node) {
        unanswered = Set.of(node);
    }

    void obey(List<ObservationOrder> next) {
        orders = next;
    }

    ObserverReport report() {
        return new ObserverReport(
                endpoints,
                orders.stream().collect(Collectors.toMap(ObservationOrder::node, this::observe)),
                answered(),
                unanswered);
    }

    private Set<NodeId> answered() {
        return cluster.hosts().keySet().stream()
                .filter(other -> !other.equals(host.id())
                        && !unanswered.contains(other)
                        && !cluster.host(other).observer().endpoints.isEmpty())
                .collect(Collectors.toSet());
    }

    private HostObservation observe(ObservationOrder order) {
        FakeHost silent = cluster.host(order.node());
        EndpointAnswer answer = silent.isPowered() && !silent.isCut() ? EndpointAnswer.CURRENT : EndpointAnswer.NONE;
        Set<String> interrupted = new HashSet<>();
        host.abilities().shares().forEach((share, reach) -> {
            if (reach.equals(ShareReach.HUNG) || (reach.isLost() && Shares.isShared(share))) {
                interrupted.add(share);
            }
        });
        return new HostObservation(
                order.incarnation(),
                order.endpoints().isEmpty() ? EndpointAnswer.NOT_ASKED : answer,
                interrupted,
                order.vms().stream()
                        .collect(Collectors.toMap(
                                VmSpec::id,
                                vm -> silent.guests
                                                .getOrDefault(vm.id(), GuestState.OFF)
                                                .isInMemory()
                                        ? DiskUse.OPEN
                                        : DiskUse.FREE)));
    }
}
