package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HostEndpoint;
import io.drover.model.report.ClosingOrder;
import io.drover.model.report.DiskUse;
import io.drover.model.report.EndpointAnswer;
import io.drover.model.report.HostObservation;
import io.drover.model.report.ObservationOrder;
import io.drover.model.report.ObserverReport;
import io.drover.model.report.PracticeProbe;
import io.drover.model.vm.VmSpec;
import io.drover.proto.v1.ReportResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FencingCodecTest {
    private static final NodeId NODE = new NodeId("hv2");
    private static final VmId DB = new VmId("db");
    private static final List<HostEndpoint> ENDPOINTS = List.of(new HostEndpoint("smb://hv2", "guid"));

    @Test
    void observationsSurviveTheWire() {
        ObservationOrder order = new ObservationOrder(NODE, 3, ENDPOINTS, List.of(VmSpec.of(DB, 1L << 30)), Set.of(DB));
        ObserverReport report = new ObserverReport(
                ENDPOINTS,
                Map.of(NODE, new HostObservation(3, EndpointAnswer.RECENT, Set.of("/vms"), Map.of(DB, DiskUse.OPEN))),
                Set.of(new NodeId("hv9")),
                Set.of(NODE));

        assertThat(FencingCodec.fromProto(FencingCodec.toProto(order))).isEqualTo(order);
        assertThat(FencingCodec.fromProto(FencingCodec.toProto(report))).isEqualTo(report);
    }

    @Test
    void aTrialSurvivesTheWireAndAnOlderCoordinatorOffersNone() {
        PracticeProbe probe = new PracticeProbe(NODE, ENDPOINTS);

        assertThat(FencingCodec.practiceProbe(ReportResponse.newBuilder()
                        .setPracticeProbe(FencingCodec.toProto(probe))
                        .build()))
                .contains(probe);
        assertThat(FencingCodec.practiceProbe(ReportResponse.getDefaultInstance()))
                .isEmpty();
    }

    @Test
    void closingOrdersKeepTheirHosts() {
        List<ClosingOrder> orders = List.of(
                ClosingOrder.ofUnreachable(DB, "HV1"),
                new ClosingOrder(new VmId("web"), Set.of("HV1"), Set.of("HV2"), Set.of("HV3")));
        ReportResponse.Builder message = ReportResponse.newBuilder();
        orders.forEach(order -> FencingCodec.add(order, message));

        assertThat(FencingCodec.closings(message.build())).isEqualTo(orders);
    }
}
