package io.drover.engine.coordinator.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.engine.coordinator.ClusterModel;
import io.drover.engine.coordinator.Requests;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A suspension of automatic failover that raises the tolerated network interruption. */
class ToleratedWorkTest {
    private final ClusterModel cluster = ClusterModel.of(3).ticks(2);
    private final Duration usual = tolerated();

    private Duration tolerated() {
        return cluster.settings().lease().toleratedInterruption();
    }

    private static Request suspend(Duration interruption) {
        return new Request.SuspendFailover(
                Requests.ADMIN, Optional.of(Duration.ofSeconds(30)), Optional.of(interruption));
    }

    @Test
    void theUsualValueReturnsWhenTheSuspensionExpires() {
        cluster.ask(suspend(Duration.ofMinutes(2)));
        cluster.ask(suspend(Duration.ofMinutes(5)));
        cluster.ask(suspend(Duration.ofMinutes(1)));
        cluster.ticks(29);
        assertThat(tolerated()).hasMinutes(5);

        cluster.ticks(4);

        assertThat(tolerated()).isEqualTo(usual);
        assertThat(cluster.settings().failover().raisedLease()).isEmpty();
        assertThat(cluster.settings().longestLease().duration()).isGreaterThan(Duration.ofMinutes(5));
    }

    @Test
    void theLeaseStaysLongWhileANodeWouldMissTheChange() {
        cluster.ask(suspend(Duration.ofMinutes(5)));
        cluster.host("hv3").inContact(false);
        cluster.ticks(10);
        cluster.ask(new Request.ResumeFailover(Requests.ADMIN));
        cluster.ticks(30);
        assertThat(tolerated()).hasMinutes(5);

        cluster.host("hv3").inContact(true);
        cluster.ticks(10);

        assertThat(tolerated()).isEqualTo(usual);
    }

    @Test
    void aValueThatSomebodySetsMeanwhileStays() {
        cluster.ask(suspend(Duration.ofMinutes(5)));
        cluster.ask(new Request.Configure(
                Requests.ADMIN, settings -> settings.with(Map.of("lease.toleratedInterruption", "40s")), "lease"));

        cluster.ticks(40);

        assertThat(tolerated()).hasSeconds(40);
        assertThat(cluster.settings().failover().raisedLease()).isEmpty();
    }

    @Test
    void moreThanTheSettingAllowsIsRefused() {
        assertThat(cluster.refused(suspend(Duration.ofHours(2))).why()).contains("2h is out of range", "50m");
        assertThat(cluster.settings().failover().enabled()).isTrue();
    }
}
