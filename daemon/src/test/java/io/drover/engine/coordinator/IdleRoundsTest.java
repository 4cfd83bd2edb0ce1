package io.drover.engine.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.failover.EvidenceCollector;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.Reports;
import io.drover.engine.coordinator.view.Suspicion;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.UsualReport;
import io.drover.model.VmId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ResourceReport;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.VmRecord;
import io.drover.model.vm.VmSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rounds come every 100 ms, and the engine proposes something as soon as a test's condition holds. */
class IdleRoundsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final Instant START = Instant.parse("2026-01-01T00:00:10Z");
    private static final long STEP_MILLIS = 100;
    private static final long GIB = 1L << 30;

    private final Map<NodeId, NodeView.Heard> heard = new TreeMap<>();
    private final EvidenceCollector evidence = new EvidenceCollector(A, List.of());
    private final IdleRounds rounds = new IdleRounds(this::decide);
    private List<NodeId> reporting = List.of(A, B);
    private Predicate<ClusterView> isDue = view -> false;
    private VmIndex vms = VmIndex.EMPTY;
    private long memory = GIB;
    private double load;
    private long millis;
    private int runs;

    private List<Proposal> decide(ClusterView view) {
        runs++;
        return isDue.test(view) ? List.of(new Proposal(Optional.empty(), List.of(), List.of())) : List.of();
    }

    private ClusterView nextView() {
        millis += STEP_MILLIS;
        Instant now = START.plusMillis(millis);
        for (NodeId node : reporting) {
            NodeReport report = UsualReport.of(node, 1)
                    .sequence(millis)
                    .resources(new ResourceReport(
                            8 * GIB, memory + millis, 1, 1.0 / millis, List.of(), Map.of(new VmId("guest"), load)))
                    .build();
            heard.compute(
                    node, (id, last) -> last == null ? new NodeView.Heard(report, now) : last.followedBy(report, now));
        }
        SortedMap<NodeId, NodeView> nodes = new TreeMap<>();
        heard.forEach((id, last) -> nodes.put(
                id,
                new NodeView(
                        NodeRecord.unseen(id, true).joined(),
                        Optional.of(new LiveNode(id, 1, "", "", "")),
                        Optional.of(last))));
        ClusterView view = new ClusterView(
                1,
                START,
                now,
                ClusterSettings.DEFAULTS,
                nodes,
                vms,
                new TreeMap<>(),
                VoterSet.NONE.with(A).nowKnown(),
                new TreeMap<>());
        vms = view.vms();
        return evidence.seen(view);
    }

    private boolean proposes(ClusterView view) {
        return !rounds.run(view).orElse(List.of()).isEmpty();
    }

    /** Runs rounds, each of which must decide as the engine would, and returns whether the last proposed something. */
    private boolean pass(long lengthMillis) {
        boolean proposed = false;
        for (long left = lengthMillis; left > 0; left -= STEP_MILLIS) {
            ClusterView view = nextView();
            proposed = proposes(view);
            assertThat(proposed).as("at %d ms", millis).isEqualTo(isDue.test(view));
        }
        return proposed;
    }

    @Test
    void aClusterAtRestRunsOneRoundInTwoSecondsAlthoughItsMeasurementsDrift() {
        pass(20_000);

        assertThat(runs).isBetween(10, 11);
    }

    @ParameterizedTest
    @ValueSource(longs = {150, 2_200, 2_250, 2_300, 3_000, 7_777})
    void aDeadlineIsMetNeitherEarlyNorLate(long atMillis) {
        isDue = view -> !view.now().isBefore(START.plusMillis(atMillis));

        assertThat(pass(10_000)).isTrue();
    }

    @Test
    void aRecordIsNews() {
        isDue = view -> !view.vms().isEmpty();
        pass(1_000);

        vms = vms.with(VmRecord.added(VmSpec.of(new VmId("vm1"), GIB), DesiredState.OFF));

        assertThat(pass(STEP_MILLIS)).isTrue();
    }

    @Test
    void freedMemoryIsNews() {
        isDue = view -> view.nodes().get(B).report().orElseThrow().resources().memoryAvailable() > 2 * GIB;
        pass(1_000);

        memory += GIB;

        assertThat(pass(STEP_MILLIS)).isTrue();
    }

    @Test
    void aNodeThatIsNoLongerHeardIsNews() {
        isDue = view -> !Reports.isHeard(view, B);
        pass(1_000);

        reporting = List.of(A);

        assertThat(pass(6_000)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachDegreeOfSuspicionIsNews(boolean mustBeDue) {
        isDue = view -> Suspicion.all(view).stream().anyMatch(found -> found.isDue() || !mustBeDue);
        pass(1_000);

        reporting = List.of(A);

        assertThat(pass(15_000)).isTrue();
    }

    @Test
    void theEndOfARevokedPromiseIsNews() {
        isDue = view -> view.findings().isRevoked(A, B, 1);
        pass(300);

        evidence.revoked(A, B, 1, START, START, Duration.ofMillis(650));

        assertThat(pass(300)).isFalse();
        assertThat(pass(STEP_MILLIS)).isTrue();
    }

    @Test
    void anOverloadIsFoundWithinASecond() {
        isDue = view -> !view.findings().health().overloadedSince().isEmpty();
        pass(300);

        load = 1;

        assertThat(pass(1_000)).isTrue();
    }

    @Test
    void aDeadlineIsMetThatAppliesOnlyUntilASuspectedNodeMayBeFenced() {
        pass(1_000);
        reporting = List.of(A);
        pass(120_000);
        Instant now = START.plusMillis(millis);
        // The grace period after an outage ends in one second, which is sooner than a round looks ahead.
        Duration grace = Duration.ofSeconds(90);
        evidence.wasCutOff(now.plusSeconds(1).minus(grace));
        isDue = view -> !view.now().isBefore(now.plusMillis(500))
                && Suspicion.hindrance(view.node(B).orElseThrow(), view).isPresent();

        assertThat(pass(500)).isTrue();
        assertThat(pass(500)).isFalse();
    }
}
