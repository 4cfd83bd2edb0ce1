package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.FakeLease;
import io.drover.model.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a coordinator makes of voters that say something else than before. */
class VoterAnswersTest {
    private static final NodeId VOTER = new NodeId("hv2");
    private static final NodeId GONE = new NodeId("hv3");

    private final ClusterModel cluster = ClusterModel.of(3).ticks(6);

    /** The coordinator was told by the process before what it had on its disk, and its incarnation is the same. */
    @Test
    void aVoterWithAnEmptyDiskLosesItsEarlierAnswers() {
        assertThat(cluster.view().findings().votersOnDisk()).containsKey(VOTER);
        FakeLease lease = cluster.host(VOTER).lease();
        lease.loseDisk();
        lease.restart(cluster.node("hv2").incarnation());

        cluster.until(() -> !cluster.voters().members().contains(VOTER), Duration.ofMinutes(1));

        assertThat(cluster.told()).contains("voters hv2 no longer votes, it has lost its saved voter state: hv1, hv3");
    }

    @Test
    void lateAnswerAboutAnEarlierIncarnationTakesNothingBack() {
        EvidenceCollector collector = new EvidenceCollector(VOTER, List.of());
        collector.seen(cluster.view());
        Instant now = cluster.now();
        collector.revoked(VOTER, GONE, 2, now, now, Duration.ofSeconds(-9));
        collector.revoked(VOTER, GONE, 1, now, now, Duration.ofSeconds(-9));

        assertThat(collector.seen(cluster.view()).findings().isRevoked(VOTER, GONE, 2))
                .isTrue();
    }

    @Test
    void earlierOfTwoAnswersSaysWhenTheLastPromiseHasEnded() {
        EvidenceCollector collector = new EvidenceCollector(VOTER, List.of());
        collector.seen(cluster.view());
        Instant now = cluster.now();
        collector.revoked(VOTER, GONE, 1, now, now, Duration.ofSeconds(-9));
        collector.revoked(VOTER, GONE, 1, now, now.plusSeconds(20), Duration.ofSeconds(-9));

        assertThat(collector.seen(cluster.view()).findings().isRevoked(VOTER, GONE, 1))
                .isTrue();
    }
}
