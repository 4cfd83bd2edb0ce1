package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.AbilityReport;
import io.drover.model.HostAbilities;
import io.drover.model.NodeId;
import io.drover.model.NodeReport;
import io.drover.model.UsualReport;
import io.drover.proto.v1.ReportRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReportCodecTest {
    private static final NodeId NODE = new NodeId("hv1");

    private static ReportRequest.Builder ofOlderAgent() {
        return ReportRequest.newBuilder().setNode(NODE.value());
    }

    private static NodeReport read(ReportRequest.Builder message) {
        return ReportCodec.fromProto(message.build());
    }

    @Test
    void whatAnAgentSaysOfItsHypervisorOutranksTheGuess() {
        for (AbilityReport said : List.of(
                new AbilityReport(HostAbilities.UNKNOWN, 1, true, true, "other/tcp", true, true),
                new AbilityReport(
                        HostAbilities.UNKNOWN.withComputer("HV1"), 1, true, false, "qemu/tcp", false, false))) {
            NodeReport report = UsualReport.of(NODE, 1).abilities(said).build();

            assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
        }
    }

    @Test
    void theHypervisorOfAnOlderAgentIsGuessed() {
        ReportRequest.Builder message = ofOlderAgent();
        assertThat(read(message).abilities().hasRegistrations()).isFalse();

        message.getAbilitiesBuilder().setComputer("HV1");
        assertThat(read(message).abilities().hasRegistrations()).isTrue();
        assertThat(read(message).abilities().runsQemu()).isFalse();

        message.setTransport("qemu/tcp").setKeepsSavedGuests(true);
        assertThat(read(message).abilities().hasRegistrations()).isFalse();
        assertThat(read(message).abilities().runsQemu()).isTrue();
    }
}
