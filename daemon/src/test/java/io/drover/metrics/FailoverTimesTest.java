package io.drover.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.GuestReport;
import io.drover.model.report.NodeReport;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.GuestState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailoverTimesTest {
    private static final Instant START = Instant.parse("2026-11-25T12:00:00Z");
    private static final NodeId LOST = new NodeId("lost");
    private static final NodeId OTHER = new NodeId("other");
    private static final VmId VM = new VmId("vm1");

    private final DroverMetrics metrics = new DroverMetrics("test");
    private final FailoverTimes times = new FailoverTimes(metrics.fencing());

    @BeforeEach
    void begin() {
        times.begin();
    }

    /** How things stand so long after the start; the lost node was heard last at the start. */
    private void poll(double seconds, FencingState fencing, Phase phase, boolean runsOnOther) {
        Instant now = START.plusMillis((long) (seconds * 1000));
        NodeRecord lost = NodeRecord.unseen(LOST, true).joined().withFencing(fencing, "");
        NodeRecord other = NodeRecord.unseen(OTHER, true).joined();
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>();
        nodes.put(
                LOST,
                new NodeView(lost, Optional.empty(), Optional.of(new NodeView.Heard(report(LOST, false), START))));
        nodes.put(
                OTHER,
                new NodeView(
                        other, Optional.empty(), Optional.of(new NodeView.Heard(report(OTHER, runsOnOther), now))));
        TreeMap<VmId, VmRecord> vms = new TreeMap<>();
        VmRecord vm = VmRecord.added(VmSpec.of(VM, 1L << 20), DesiredState.RUNNING);
        vms.put(
                VM,
                phase instanceof Phase.Placed placed
                        ? vm.claimedBy(placed.owner(), placed.incarnation())
                        : vm.assignedTo(phase.node().orElseThrow()));
        times.poll(new ClusterView(
                1, START, now, UsualSettings.NEWEST, nodes, vms, new TreeMap<>(), VoterSet.NONE, new TreeMap<>()));
    }

    private static NodeReport report(NodeId node, boolean runs) {
        List<GuestReport> guests =
                runs ? List.of(new GuestReport(VM, GuestState.RUNNING, 1L << 20, "", Optional.empty())) : List.of();
        return UsualReport.of(node, 1).guests(guests).build();
    }

    private List<String> figures() {
        return metrics.prometheusText()
                .lines()
                .filter(line -> line.startsWith("drover_takeover_seconds_sum")
                        || line.startsWith("drover_takeover_seconds_count"))
                .toList();
    }

    @Test
    void failoverIsSplitIntoDetectionFencingAndStart() {
        Phase.Placed before = new Phase.Placed(LOST, 1);
        poll(1, FencingState.CLEAR, before, false);
        poll(2.5, FencingState.FENCING, before, false);
        poll(4, FencingState.FENCING, before, false);
        poll(5.5, FencingState.FENCED, before, false);
        poll(5.6, FencingState.FENCED, new Phase.Assigned(OTHER), false);
        poll(6, FencingState.FENCED, new Phase.Placed(OTHER, 1), false);
        poll(6.25, FencingState.FENCED, new Phase.Placed(OTHER, 1), true);
        poll(7, FencingState.FENCED, new Phase.Placed(OTHER, 1), true);

        assertThat(figures())
                .containsExactlyInAnyOrder(
                        "drover_takeover_seconds_count{part=\"detection\"} 1",
                        "drover_takeover_seconds_sum{part=\"detection\"} 2.5",
                        "drover_takeover_seconds_count{part=\"proof\"} 1",
                        "drover_takeover_seconds_sum{part=\"proof\"} 3.0",
                        "drover_takeover_seconds_count{part=\"start\"} 1",
                        "drover_takeover_seconds_sum{part=\"start\"} 0.75");
    }

    @Test
    void aFailoverThatBeganUnderAnotherCoordinatorIsNotMeasured() {
        Phase.Placed before = new Phase.Placed(LOST, 1);
        poll(3, FencingState.FENCING, before, false);
        poll(5, FencingState.FENCED, before, false);
        poll(6, FencingState.FENCED, new Phase.Placed(OTHER, 1), true);

        assertThat(figures()).filteredOn(line -> line.contains("_count")).allMatch(line -> line.endsWith(" 0"));
    }

    @Test
    void aNodeThatRejoinsCountsOnlyAsDetected() {
        Phase.Placed before = new Phase.Placed(LOST, 1);
        poll(1, FencingState.CLEAR, before, false);
        poll(2, FencingState.FENCING, before, false);
        poll(3, FencingState.CLEAR, before, false);
        poll(4, FencingState.FENCED, before, false);

        assertThat(figures())
                .contains(
                        "drover_takeover_seconds_count{part=\"detection\"} 1",
                        "drover_takeover_seconds_count{part=\"proof\"} 0",
                        "drover_takeover_seconds_sum{part=\"detection\"} 2.0");
    }
}
