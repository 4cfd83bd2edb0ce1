package io.drover.api;

import io.drover.codec.Enums;
import io.drover.codec.NodeCodec;
import io.drover.codec.VmCodec;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.ObserverReport;
import io.drover.model.report.PracticeProbe;
import io.drover.proto.v1.ReportResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Converts the orders and reports about silent and fenced hosts to and from messages. */
final class FencingCodec {
    private FencingCodec() {}

    static io.drover.proto.v1.ObserverReport toProto(ObserverReport report) {
        var message =
                io.drover.proto.v1.ObserverReport.newBuilder().addAllEndpoints(NodeCodec.toProto(report.endpoints()));
        report.hosts().forEach((node, found) -> message.putHosts(node.value(), toProto(found)));
        report.answered().forEach(node -> message.addAnswered(node.value()));
        report.unanswered().forEach(node -> message.addUnanswered(node.value()));
        return message.build();
    }

    static ObserverReport fromProto(io.drover.proto.v1.ObserverReport message) {
        Map<NodeId, HostObservation> hosts = new HashMap<>();
        message.getHostsMap().forEach((node, found) -> hosts.put(new NodeId(node), fromProto(found)));
        return new ObserverReport(
                NodeCodec.fromProto(message.getEndpointsList()),
                hosts,
                message.getAnsweredList().stream().map(NodeId::new).collect(Collectors.toSet()),
                message.getUnansweredList().stream().map(NodeId::new).collect(Collectors.toSet()));
    }

    private static io.drover.proto.v1.HostObservation toProto(HostObservation found) {
        var message = io.drover.proto.v1.HostObservation.newBuilder()
                .setIncarnation(found.incarnation())
                .setAnswer(Enums.ENDPOINT_ANSWER.toProto(found.answer()))
                .addAllInterruptedShares(found.interruptedShares());
        found.disks().forEach((vm, use) -> message.putDisks(vm.value(), Enums.DISK_USE.toProto(use)));
        return message.build();
    }

    private static HostObservation fromProto(io.drover.proto.v1.HostObservation message) {
        Map<VmId, DiskUse> disks = new HashMap<>();
        message.getDisksMap()
                .forEach((vm, use) ->
                        disks.put(new VmId(vm), Enums.DISK_USE.find(use).orElse(DiskUse.UNKNOWN)));
        return new HostObservation(
                message.getIncarnation(),
                Enums.ENDPOINT_ANSWER.find(message.getAnswer()).orElse(EndpointAnswer.NOT_ASKED),
                Set.copyOf(message.getInterruptedSharesList()),
                disks);
    }

    static io.drover.proto.v1.ObservationOrder toProto(ObservationOrder order) {
        return io.drover.proto.v1.ObservationOrder.newBuilder()
                .setNode(order.node().value())
                .setIncarnation(order.incarnation())
                .addAllEndpoints(NodeCodec.toProto(order.endpoints()))
                .addAllVms(order.vms().stream().map(VmCodec::toProto).toList())
                .addAllWanted(order.wanted().stream().map(VmId::value).toList())
                .build();
    }

    static ObservationOrder fromProto(io.drover.proto.v1.ObservationOrder message) {
        return new ObservationOrder(
                new NodeId(message.getNode()),
                message.getIncarnation(),
                NodeCodec.fromProto(message.getEndpointsList()),
                message.getVmsList().stream().map(VmCodec::fromProto).toList(),
                message.getWantedList().stream().map(VmId::new).collect(Collectors.toSet()));
    }

    static io.drover.proto.v1.PracticeProbe toProto(PracticeProbe probe) {
        return io.drover.proto.v1.PracticeProbe.newBuilder()
                .setNode(probe.node().value())
                .addAllEndpoints(NodeCodec.toProto(probe.endpoints()))
                .build();
    }

    static Optional<PracticeProbe> practiceProbe(ReportResponse message) {
        return Optional.of(message.getPracticeProbe())
                .filter(_ -> message.hasPracticeProbe())
                .map(probe ->
                        new PracticeProbe(new NodeId(probe.getNode()), NodeCodec.fromProto(probe.getEndpointsList())));
    }

    static void add(ClosingOrder order, ReportResponse.Builder message) {
        message.addClosingsBuilder()
                .setVm(order.vm().value())
                .addAllOff(order.off())
                .addAllUnreachable(order.unreachable())
                .addAllRunning(order.running());
    }

    static List<ClosingOrder> closings(ReportResponse message) {
        return message.getClosingsList().stream()
                .map(order -> new ClosingOrder(
                        new VmId(order.getVm()),
                        Set.copyOf(order.getOffList()),
                        Set.copyOf(order.getUnreachableList()),
                        Set.copyOf(order.getRunningList())))
                .toList();
    }
}
