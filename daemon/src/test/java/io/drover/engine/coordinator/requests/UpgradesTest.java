package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.settings.LeaseTerms;
import io.drover.model.settings.OldDefaults;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpgradesTest {
    private static final ClusterSettings HYPERV = ClusterSettings.initial(true, Map.of());

    private final ClusterModel cluster = ClusterModel.of(4).settings(ClusterSettings.UNSTORED);

    @Test
    void newClusterStartsAtTheNewestLevel() {
        cluster.ticks(1);

        assertThat(cluster.settings().featureLevel()).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void theFirstRoundReplacesTheOldDefaultsAndListsThem() {
        cluster.settings(ClusterSettings.UNSTORED.with(Map.of("migrationsPerNode", "5")))
                .running("vm1", "hv1", 4);

        cluster.round();

        assertThat(cluster.settings().isUpToDate()).isTrue();
        assertThat(ClusterSettings.SETTINGS.differences(cluster.settings(), ClusterSettings.DEFAULTS))
                .isEqualTo(Map.of("migrationsPerNode", "5"));
        assertThat(cluster.told())
                .filteredOn(line -> line.contains("earlier release"))
                .map(line -> line.replaceAll(".*settings: (\\S+),.*", "$1"))
                .containsExactlyInAnyOrder(
                        "lease.duration=12s250ms", "failover.closeHandles=true", "health.emptyOnFault=true");
    }

    @Test
    void anOldDefaultThatIsChosenAfterwardsStays() {
        cluster.running("vm1", "hv1", 4).ticks(2);

        cluster.ask(new Request.Configure(
                Requests.ADMIN, settings -> settings.with(Map.of("failover.closeHandles", "false")), "handles"));
        cluster.newCoordinator();
        cluster.ticks(2);

        assertThat(cluster.settings().failover().closeHandles()).isFalse();
    }

    @Test
    void aClusterThatMayHaveBegunWithTodaysDefaultsKeepsItsValuesAndIsAdvised() {
        Map<String, String> choices = Map.of("failover.closeHandles", "false", "health.emptyOnFault", "false");
        cluster.settings(ClusterSettings.DEFAULTS.with(choices).asOfLevel(9)).running("vm1", "hv1", 4);

        cluster.ticks(2);

        assertThat(cluster.settings().isUpToDate()).isTrue();
        assertThat(ClusterSettings.SETTINGS.differences(cluster.settings(), ClusterSettings.DEFAULTS))
                .isEqualTo(choices);
        assertThat(cluster.told())
                .filteredOn(line -> line.contains("earlier release"))
                .hasSize(2)
                .allMatch(line -> line.contains("keeps ") && line.contains("today's is true"));
    }

    @Test
    void aValueThatAPersonHasSetIsNeverReplacedUntilItIsReset() {
        ClusterSettings chosen = ClusterSettings.UNSTORED.choosing(
                Map.of("failover.closeHandles", "false", "lease.pauseBefore", "1s", "lease.duration", "3500ms"));

        assertThat(ClusterSettings.SETTINGS.differences(OldDefaults.replaced(chosen, HYPERV), chosen))
                .containsOnlyKeys("health.emptyOnFault");
        assertThat(chosen.choosing(Map.of("failover.closeHandles", "")).chosen())
                .containsExactlyInAnyOrder("lease.pauseBefore", "lease.duration");
    }

    @Test
    void aHypervClusterGetsTheTimeToPauseAndKeepsItsToleratedInterruption() {
        ClusterSettings stored = ClusterSettings.UNSTORED.with(Map.of("lease.toleratedInterruption", "30s"));

        LeaseTerms lease = OldDefaults.replaced(stored, HYPERV).lease();

        assertThat(lease.pauseBefore()).hasSeconds(6);
        assertThat(lease.toleratedInterruption()).hasSeconds(30);
    }

    @Test
    void aChosenTimeToPauseStays() {
        ClusterSettings stored = ClusterSettings.DEFAULTS.with(Map.of("lease.pauseBefore", "3s"));

        assertThat(OldDefaults.replaced(stored, HYPERV).lease()).isEqualTo(stored.lease());
    }

    @Test
    void aCommitHasNothingLeftToDo() {
        ClusterSettings before = cluster.running("vm1", "hv1", 4).ticks(2).settings();

        assertThat(cluster.ask(new Request.CommitUpgrade(Requests.ADMIN))).isInstanceOf(Verdict.Accepted.class);
        assertThat(cluster.settings()).isEqualTo(before);
    }
}
