package io.drover.engine.coordinator.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.UsualSettings;
import io.drover.model.node.FencingState;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.LeaseState;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.NodeRecordBuilder;
import io.drover.model.node.NodeState;
import io.drover.model.node.ProbeStatus;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a node is taken for. */
class NodeStatesTest {
    private static final NodeId NODE = new NodeId("hv1");
    private static final Instant NOW = ClusterModel.START;

    private static ClusterView view(NodeView node, Duration ledFor) {
        TreeMap<NodeId, NodeView> nodes = new TreeMap<>();
        nodes.put(NODE, node);
        return new ClusterView(
                3,
                NOW.minus(ledFor),
                NOW,
                UsualSettings.NEWEST,
                nodes,
                new TreeMap<>(),
                new TreeMap<>(),
                VoterSet.NONE,
                new TreeMap<>());
    }

    private static NodeView node(
            long incarnation,
            FencingState fencing,
            NodeMode mode,
            boolean session,
            String heard,
            ProbeStatus... probes) {
        NodeRecord record = NodeRecordBuilder.builder(NodeRecord.unseen(NODE, true))
                .incarnation(incarnation)
                .fencing(fencing)
                .mode(mode)
                .build();
        return new NodeView(
                record,
                session ? Optional.of(new LiveNode(NODE, incarnation, "", "", "")) : Optional.empty(),
                heard(heard, incarnation, probes));
    }

    /** {@code never}, {@code 3s}, or {@code old 3s} for a report of the incarnation before. */
    private static Optional<NodeView.Heard> heard(String text, long incarnation, ProbeStatus... probes) {
        if (text.equals("never")) {
            return Optional.empty();
        }
        boolean old = text.startsWith("old ");
        Duration age = Duration.parse("PT" + text.replace("old ", ""));
        NodeReport report = UsualReport.of(NODE, old ? incarnation - 1 : incarnation)
                .health(UsualReport.HEALTH.withProbes(List.of(probes)))
                .build();
        return Optional.of(new NodeView.Heard(report, NOW.minus(age)));
    }

    @ParameterizedTest(name = "incarnation {0}, {1}, {2}, session {3}, heard {4}, led for {5}: {6}")
    @CsvSource({
        "0, CLEAR,   ACTIVE, false, never,  1h, DOWN,     is down",
        "0, CLEAR,   ACTIVE, true,  never,  1h, DOWN,     is down",
        "4, FENCED,  ACTIVE, true,  1s,     1h, DOWN,     is down",
        "4, FENCED,  PAUSED, false, never,  1h, DOWN,     is down",
        "4, CLEAR,   ACTIVE, true,  1s,     1h, UP,       ",
        "4, FENCING, ACTIVE, true,  1s,     1h, ISOLATED, is being fenced",
        "4, CLEAR,   ACTIVE, false, 5s,     1h, UP,       ",
        "4, CLEAR,   PAUSED, true,  1s,     1h, PAUSED,   is paused",
        "4, CLEAR,   ACTIVE, true,  5.001s, 1h, ISOLATED, is unresponsive",
        "4, CLEAR,   PAUSED, true,  6s,     1h, ISOLATED, is unresponsive",
        "4, CLEAR,   ACTIVE, false, never,  1h, ISOLATED, is unresponsive",
        "4, CLEAR,   ACTIVE, true,  never,  3.499s, JOINING, is joining",
        "4, CLEAR,   PAUSED, true,  never,  1s, JOINING,  is joining",
        "4, CLEAR,   ACTIVE, true,  old 1s, 1s, JOINING,  is joining",
        "4, CLEAR,   ACTIVE, true,  old 1s, 1h, ISOLATED, is unresponsive",
        "4, CLEAR,   ACTIVE, false, never,  1s, ISOLATED, is unresponsive",
        "4, CLEAR,   ACTIVE, true,  never,  5s, ISOLATED, is unresponsive",
        "4, CLEAR,   ACTIVE, true,  1s,     1s, UP,       ",
    })
    void stateFollowsFromRecordSessionAndReports(
            long incarnation,
            FencingState fencing,
            NodeMode mode,
            boolean session,
            String heard,
            String ledFor,
            NodeState state,
            String closed) {
        NodeView node = node(incarnation, fencing, mode, session, heard);
        ClusterView view = view(node, Duration.parse("PT" + ledFor));

        assertThat(NodeStates.of(node, view)).isEqualTo(state);
        assertThat(NodeStates.closed(node, view)).isEqualTo(Optional.ofNullable(closed));
    }

    @Test
    void anUnhealthyNodeIsUpButClosedAndNamesItsWorstProbe() {
        NodeView node = node(
                1,
                FencingState.CLEAR,
                NodeMode.ACTIVE,
                true,
                "1s",
                new ProbeStatus("clock", HealthLevel.WARNING, "3 s off", NOW),
                new ProbeStatus("disk", HealthLevel.CRITICAL, "cannot be written", NOW),
                new ProbeStatus("bus", HealthLevel.HEALTHY, "", NOW));
        ClusterView view = view(node, Duration.ofHours(1));

        assertThat(NodeStates.of(node, view)).isEqualTo(NodeState.UP);
        assertThat(NodeStates.closed(node, view)).contains("is unhealthy: health check disk: cannot be written");
    }

    @Test
    void theFirstByNameAmongEquallyBadProbesIsTheWorst() {
        NodeView node = node(
                1,
                FencingState.CLEAR,
                NodeMode.ACTIVE,
                true,
                "1s",
                new ProbeStatus("net", HealthLevel.WARNING, "slow", NOW),
                new ProbeStatus("clock", HealthLevel.WARNING, "3 s off", NOW));

        assertThat(HostHealth.worst(node, HealthFindings.NONE).orElseThrow().name())
                .isEqualTo("clock");
        assertThat(NodeStates.closed(node, view(node, Duration.ofHours(1)))).isEmpty();
    }

    @Test
    void aReportOfAnEarlierIncarnationSaysNothing() {
        NodeView node = node(
                2,
                FencingState.CLEAR,
                NodeMode.ACTIVE,
                true,
                "old 1s",
                new ProbeStatus("disk", HealthLevel.FATAL, "gone", NOW));

        assertThat(node.report()).isEmpty();
        assertThat(HostHealth.worst(node, HealthFindings.NONE)).isEmpty();
    }

    @Test
    void aNewCoordinatorSuspectsNobodyWhileItSettles() {
        ClusterModel cluster = ClusterModel.of(3).running("vm1", "hv1", 4).newCoordinator();
        for (int i = 0; i < 4; i++) {
            ClusterView view = cluster.view();
            assertThat(view.nodes().values()).allMatch(node -> NodeStates.of(node, view) == NodeState.JOINING);
            assertThat(cluster.round()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, JOINING, holds no lease",
        "GIVEN_UP, JOINING, holds no lease",
        "ENDING, UP, is about to lose its lease"
    })
    void aNodeWithoutASafeLeaseIsGivenNoVms(LeaseState lease, NodeState state, String why) {
        NodeReport report = UsualReport.of(NODE, 1)
                .lease(UsualReport.LEASE.withState(lease))
                .build();
        NodeView node = new NodeView(
                NodeRecord.unseen(NODE, true).joined(), Optional.empty(), Optional.of(new NodeView.Heard(report, NOW)));
        ClusterView view = view(node, Duration.ofHours(1));
        assertThat(NodeStates.of(node, view)).isEqualTo(state);
        assertThat(NodeStates.closed(node, view)).contains(why);
    }

    @Test
    void aNodeWhoseAgentIsStoppingIsGivenNoVms() {
        NodeView node = new NodeView(
                NodeRecord.unseen(NODE, true).joined().stopping(NOW.plusSeconds(30)), Optional.empty(), heard("1s", 1));
        assertThat(NodeStates.closed(node, view(node, Duration.ofHours(1))))
                .contains("has an agent that is being stopped");
    }

    @ParameterizedTest
    @CsvSource({"4, CLEAR, never, true", "4, CLEAR, 1s, false", "4, FENCED, never, false", "0, CLEAR, never, false"})
    void aNewCoordinatorWaitsOnlyForNodesThatMayLiveAndHaveNotReported(
            long incarnation, FencingState fencing, String heard, boolean waits) {
        NodeView node = node(incarnation, fencing, NodeMode.ACTIVE, true, heard);
        assertThat(NodeStates.isSettling(view(node, Duration.ofSeconds(1)))).isEqualTo(waits);
    }

    @Test
    void aHealthyProbeIsNeverTheWorst() {
        ProbeStatus healthy = new ProbeStatus("bus", HealthLevel.HEALTHY, "", NOW);

        assertThat(HostHealth.worst(
                        node(1, FencingState.CLEAR, NodeMode.ACTIVE, true, "1s", healthy), HealthFindings.NONE))
                .isEmpty();
    }

    @Test
    void anIsolatedNodeSaysWhatTheClusterIsWaitingFor() {
        ClusterModel cluster = ClusterModel.of(4).device("hv1").ticks(2);
        Supplier<String> why = () -> NodeStates.isolated(cluster.view().nodes().get(NODE), cluster.view());

        cluster.host("hv1").inContact(false);
        cluster.ticks(10);
        assertThat(why.get()).startsWith("is unresponsive and cannot be asked to move its VMs, but renewed its lease");

        cluster.put(cluster.node("hv1").stopping(cluster.now().plusSeconds(30)));
        assertThat(why.get()).isEqualTo("has no agent after a clean stop: the cluster waits 30 s more");
        assertThat(NodeStates.closed(cluster.view().nodes().get(NODE), cluster.view()))
                .contains("has no agent after a clean stop");

        cluster.put(cluster.node("hv1").withFencing(FencingState.FENCING, ""));
        assertThat(why.get()).startsWith("is being fenced: ");
    }

    @ParameterizedTest
    @CsvSource({"3s, '', UP", "3s, its agent has ended, ISOLATED", "1s, its agent has ended, UP"})
    void renewalsOfTheWatchdogProcessDoNotMakeANodeUp(String heard, String trouble, NodeState state) {
        NodeId voter = new NodeId("hv2");
        RenewalSeen renewal = new RenewalSeen(
                NODE, 1, Duration.ZERO, new RenewalNote(trouble, HealthLevel.HEALTHY, Optional.empty()));
        NodeReport report = UsualReport.of(voter, 1)
                .lease(UsualReport.LEASE.withRenewals(List.of(renewal)))
                .build();
        NodeView node = node(1, FencingState.CLEAR, NodeMode.ACTIVE, true, heard);
        NodeView other = new NodeView(
                NodeRecord.unseen(voter, true), Optional.empty(), Optional.of(new NodeView.Heard(report, NOW)));
        ClusterView view = new ClusterView(
                3,
                NOW.minusSeconds(3600),
                NOW,
                UsualSettings.NEWEST,
                new TreeMap<>(Map.of(NODE, node, voter, other)),
                new TreeMap<>(),
                new TreeMap<>(),
                VoterSet.NONE.with(voter),
                new TreeMap<>());

        assertThat(NodeStates.of(node, view)).isEqualTo(state);
    }
}
