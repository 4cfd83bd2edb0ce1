package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.codec.TraitsCodec;
import io.drover.engine.coordinator.NodeOrders;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.ProbeStatus;
import io.drover.model.report.AbilityReport;
import io.drover.model.report.DiskAccess;
import io.drover.model.report.FailoverFacts;
import io.drover.model.report.GuestReport;
import io.drover.model.report.GuestWait;
import io.drover.model.report.HandleAccess;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ShareReach;
import io.drover.model.report.Space;
import io.drover.model.report.StorageFacts;
import io.drover.model.report.StorageFacts.ShareFacts;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Vitals;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReportCodecTest {
    private static final NodeId NODE = new NodeId("hv1");

    @Test
    void whatAnAgentSaysOfItsHypervisorOutranksTheGuess() {
        for (AbilityReport said : List.of(
                new AbilityReport(HostAbilities.UNKNOWN, 1, true, "other/tcp", true, true, true),
                new AbilityReport(
                        HostAbilities.UNKNOWN.withComputer("HV1"), 1, false, "qemu/tcp", false, false, false))) {
            NodeReport report = UsualReport.of(NODE, 1).abilities(said).build();

            assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
        }
    }

    @Test
    void carriesTheFactsForEstimatesAndTellsAFullShareFromAnUnmeasuredOne() {
        StorageFacts storage = new StorageFacts(
                        Map.of(
                                "full",
                                        new ShareFacts(
                                                HandleAccess.Status.DENIED,
                                                HandleAccess.ServerKind.SAMBA,
                                                OptionalLong.of(0)),
                                "unmeasured",
                                        new ShareFacts(
                                                HandleAccess.Status.ALLOWED,
                                                HandleAccess.ServerKind.WINDOWS,
                                                OptionalLong.empty())),
                        Map.of("GUID", 16L << 30))
                .withUnmerged(List.of("db"))
                .withVolumes(List.of(new StorageFacts.LocalVolume("D:\\", new Space(1, 2), List.of("db"))));
        HostAbilities host =
                HostAbilities.UNKNOWN.withFailover(new FailoverFacts(Duration.ofSeconds(14), true, storage));
        NodeReport report = UsualReport.of(NODE, 1)
                .abilities(new AbilityReport(host, 1, false, "hyperv", false, true, false))
                .build();

        assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
    }

    private static NodeReport with(GuestWait wait, String evidence, ProbeStatus.Finding finding) {
        GuestReport guest = new GuestReport(
                new VmId("db"),
                GuestState.OFF,
                0,
                "",
                Optional.empty(),
                true,
                true,
                wait,
                false,
                false,
                Vitals.UNKNOWN,
                "5A1C",
                "payroll");
        ProbeStatus probe = new ProbeStatus("raid", HealthLevel.HEALTHY, evidence, Instant.EPOCH, finding);
        return UsualReport.of(NODE, 1)
                .guests(List.of(guest))
                .health(UsualReport.HEALTH.withProbes(List.of(probe)))
                .build();
    }

    @Test
    void theWordsOfACurrentAgentDecideNothing() {
        NodeReport report = with(
                GuestWait.onHost("the VMs that it starts after"), "not checked yet", ProbeStatus.Finding.TRANSIENT);

        assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
    }

    @Test
    void aCheckWithoutAnAnswerKeepsItsEvidence() {
        NodeReport report = with(GuestWait.DEPENDENCIES, "WinRM refuses", ProbeStatus.Finding.UNCHECKED);

        assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
    }

    @Test
    void startThatIsLockedOutStaysSoOnTheWire() {
        NodeReport report =
                with(new GuestWait(GuestWait.Kind.LOCKED_OUT, "its files"), "no result", ProbeStatus.Finding.TRANSIENT);

        assertThat(ReportCodec.fromProto(ReportCodec.toProto(report))).isEqualTo(report);
    }

    @Test
    void theLooksAtSingleDisksAndWhatIsUnreadSurviveTheWire() {
        HostAbilities host = HostAbilities.UNKNOWN
                .withShares(Map.of("/vms", ShareReach.DENIED))
                .withDisks(Map.of("/vms/a", DiskAccess.IN_USE))
                .withUnread(Set.of("guid"));

        assertThat(TraitsCodec.fromProto(TraitsCodec.toProto(host))).isEqualTo(host);
        NodeOrders asking = ReportCodec.fromProto(
                ReportCodec.toProto(NodeOrders.NONE).addDisks("/vms/a").build());
        assertThat(ReportCodec.toProto(asking).getDisksList()).containsExactly("/vms/a");
    }
}
