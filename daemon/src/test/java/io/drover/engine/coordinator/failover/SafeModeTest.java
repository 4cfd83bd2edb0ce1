package io.drover.engine.coordinator.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import io.drover.engine.coordinator.Specs;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.settings.FailoverPolicy;
import io.drover.model.settings.FeatureLevel;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SafeModeTest {
    private static FailoverPolicy policy(ClusterModel cluster) {
        return cluster.view().settings().failover();
    }

    @Test
    void recordsThatAreOlderThanANodeRemembersDisarmTheClusterUntilItIsArmed() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        long epoch = cluster.view().epoch();
        cluster.host("hv2").hasSeenEpoch(epoch + 2);
        cluster.ticks(2);
        cluster.put(VmRecord.added(Specs.of("vm1", 4), DesiredState.RUNNING)).ticks(5);

        assertThat(policy(cluster).enabled()).isFalse();
        assertThat(policy(cluster).suspensionReason())
                .startsWith("safe mode: the records are older than what hv2 remembers");
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Stopped.class);

        cluster.ask(new Request.ResumeFailover(Requests.ADMIN));
        cluster.ticks(5);

        assertThat(policy(cluster).enabled()).isTrue();
        assertThat(cluster.vm("vm1").phase()).isInstanceOf(Phase.Placed.class);
    }

    @Test
    void aLaterEraOnAShareDisarmsTheClusterUntilItIsAccepted() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        cluster.host("hv2").findsEra(1);
        cluster.ticks(2);
        assertThat(policy(cluster).mode()).isEqualTo(FailoverPolicy.Mode.SAFE_MODE);

        cluster.ask(new Request.ResumeFailover(Requests.ADMIN));
        cluster.ticks(2);
        assertThat(policy(cluster).enabled()).isTrue();
        assertThat(policy(cluster).skippedEras()).isOne();

        cluster.host("hv2").findsEra(2);
        cluster.ticks(2);
        assertThat(policy(cluster).mode()).isEqualTo(FailoverPolicy.Mode.SAFE_MODE);
    }

    @Test
    void lostSettingsBeginAsThoseOfANewCluster() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1).settings(ClusterSettings.UNSTORED);

        cluster.host("hv2").remembersOtherRecords();
        cluster.ticks(2);

        assertThat(ClusterSettings.SETTINGS.differences(cluster.settings(), ClusterSettings.DEFAULTS))
                .isEmpty();
    }

    @Test
    void aLostDatabaseBeginsAtTheNewestLevel() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1).settings(ClusterSettings.UNSTORED);
        cluster.host("hv2").remembersOtherRecords();
        cluster.ticks(2);

        assertThat(policy(cluster).mode()).isEqualTo(FailoverPolicy.Mode.SAFE_MODE);
        assertThat(cluster.settings().featureLevel()).isEqualTo(FeatureLevel.NEWEST);
    }

    @Test
    void suspendingNeitherBeginsNorEndsSafeMode() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        Request.Context work = new Request.Context("admin", "safe mode for the switch firmware", false, "");
        cluster.ask(new Request.SuspendFailover(work, Optional.empty()));
        assertThat(policy(cluster).mode()).isEqualTo(FailoverPolicy.Mode.DISARMED);

        cluster.ask(new Request.ResumeFailover(Requests.ADMIN));
        cluster.host("hv2").remembersOtherRecords();
        FailoverPolicy safe = policy(cluster.ticks(2));
        cluster.ask(new Request.SuspendFailover(work, Optional.of(Duration.ofHours(1))));

        assertThat(safe.mode()).isEqualTo(FailoverPolicy.Mode.SAFE_MODE);
        assertThat(policy(cluster)).isEqualTo(safe);
    }

    @Test
    void newRecordsWithAHigherEpochStillDisarmTheClusterOnce() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        cluster.host("hv2").remembersOtherRecords();
        cluster.ticks(2);
        assertThat(policy(cluster).suspensionReason())
                .startsWith("safe mode: the records are older than what hv2 remembers");

        cluster.ask(new Request.ResumeFailover(Requests.ADMIN));
        cluster.ticks(5);
        assertThat(policy(cluster).enabled()).isTrue();

        cluster.host("hv1").remembersOtherRecords();
        cluster.ticks(5);
        assertThat(policy(cluster).enabled())
                .as("one that was away meanwhile remembers no more than was accepted")
                .isTrue();
    }

    @Test
    void nodesThatRememberThePresentEpochAreNoReason() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        cluster.host("hv1").hasSeenEpoch(cluster.view().epoch());
        cluster.ticks(3);

        assertThat(policy(cluster).enabled()).isTrue();
    }

    @Test
    void acceptedRecordsStayAcceptedUnderLaterCoordinators() {
        ClusterModel cluster = ClusterModel.of(2).ticks(1);
        cluster.host("hv2").remembersOtherRecords();
        cluster.ticks(2).ask(new Request.ResumeFailover(Requests.ADMIN));

        cluster.newCoordinator();
        cluster.host("hv2").hasSeenEpoch(cluster.view().epoch());
        cluster.ticks(5);

        assertThat(policy(cluster).enabled()).isTrue();
    }
}
