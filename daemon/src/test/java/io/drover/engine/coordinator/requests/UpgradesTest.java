package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.model.node.FencingState;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class UpgradesTest {
    private static final Request COMMIT = new Request.CommitUpgrade(new Request.Context("ann", "", false, ""));

    private final ClusterModel cluster = ClusterModel.of(4).settings(ClusterSettings.UNSTORED);

    private int level() {
        return cluster.view().settings().featureLevel();
    }

    private void isInUse() {
        cluster.running("vm1", "hv1", 4).ticks(5);
    }

    @Test
    void newClusterStartsAtTheNewestLevel() {
        cluster.ticks(1);

        assertThat(level()).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void clusterInUseKeepsItsLevelUntilTheUpgradeIsCommitted() {
        isInUse();
        cluster.ask(new Request.CommitUpgrade(new Request.Context("ann", "", true, "")));
        assertThat(level()).isEqualTo(FeatureLevel.FIRST);

        cluster.ask(COMMIT);

        assertThat(level()).isEqualTo(FeatureLevel.NEWEST);
        assertThat(cluster.ask(COMMIT)).as("a repeated commit").isInstanceOf(Verdict.Accepted.class);
    }

    @Test
    void olderAgentBlocksTheCommit() {
        cluster.host("hv2").knowsLevel(FeatureLevel.FIRST);
        isInUse();

        assertThat(cluster.refused(COMMIT).why()).isEqualTo("node hv2 supports only cluster functional level 1");
    }

    @Test
    void olderGuardBlocksTheCommit() {
        cluster.host("hv2").closedFor("has a watchdog process whose version differs from the agent's");
        isInUse();

        assertThat(cluster.refused(COMMIT).why()).startsWith("node hv2 has a watchdog process");
    }

    @Test
    void deadNodeBlocksTheCommit() {
        isInUse();
        cluster.host("hv4").powerOff();
        cluster.until(() -> cluster.node("hv4").fencing() == FencingState.FENCED, Duration.ofSeconds(30));

        assertThat(cluster.refused(COMMIT).why()).startsWith("node hv4 does not report");
    }
}
