package io.drover.zookeeper;

import static io.drover.zookeeper.ClusterFixture.take;
import static org.assertj.core.api.Assertions.assertThat;

import io.drover.coordination.Epoch;
import io.drover.zookeeper.ClusterFixture.Told;
import io.drover.zookeeper.ensemble.TestEnsemble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("integration")
@ExtendWith(SharedEnsemble.class)
@Tag("extended")
class EnsembleFailureTest {
    private TestEnsemble ensemble;
    private ClusterFixture fixture;

    @BeforeEach
    void connect(TestEnsemble shared) {
        ensemble = shared;
        ensemble.awaitServing();
        fixture = new ClusterFixture(shared);
    }

    @AfterEach
    void close() {
        fixture.close();
        ensemble.awaitServing();
    }

    @Test
    void theClusterHasOneCoordinatorAgainAfterTheLeadingServerWasKilled() {
        Told first = new Told();
        ZooKeeperCoordination hv1 = fixture.connect("hv1");
        hv1.election().campaign(first);
        Epoch before = take(first.elected);

        kill(ensemble.leader().orElseThrow());

        // Every client has lost its connection for a moment, so the coordinator cannot be sure.
        take(first.resigned);
        assertThat(take(first.elected).number()).isGreaterThan(before.number());
    }

    private void kill(int id) {
        ensemble.supervisor(id).process().orElseThrow().destroyForcibly();
    }
}
