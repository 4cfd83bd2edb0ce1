package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.vm.Replication;
import io.drover.model.vm.ReplicationRole;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReplicaArrivalsTest {
    private static final Instant AGENT_START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Instant HOST_START = AGENT_START.plus(Duration.ofHours(3));

    private final ReplicaArrivals arrivals = new ReplicaArrivals();

    /** All times are seconds since the start. */
    private Optional<Long> dataAge(long arrived, long surveyed, long now) {
        Replication copy = Replication.unknown(ReplicationRole.STANDBY)
                .withInterval(Duration.ofSeconds(300))
                .withArrivedAt(Optional.of(HOST_START.plusSeconds(arrived)))
                .withAge(Optional.of(Duration.ofSeconds(surveyed - arrived)));
        return arrivals.withDataAges(Map.of("GUID", copy), AGENT_START.plusSeconds(now))
                .get("GUID")
                .dataAge()
                .map(Duration::toSeconds);
    }

    @Test
    void theDataIsAsOldAsTheLastButOneArrival() {
        assertThat(dataAge(0, 5, 5)).isEmpty();
        assertThat(dataAge(310, 318, 318)).contains(318L);
        assertThat(dataAge(600, 601, 601)).contains(291L);
    }

    @Test
    void theDataAgesWithoutSurveysAndAcrossARejoin() {
        dataAge(0, 5, 5);
        dataAge(300, 305, 305);
        arrivals.withDataAges(Map.of(), AGENT_START.plusSeconds(400));

        assertThat(dataAge(300, 305, 900)).contains(900L);
    }

    @Test
    void aBacklogMakesTheAgeUnknownUntilCopiesAreRegularAgain() {
        dataAge(0, 5, 5);

        assertThat(dataAge(900, 905, 905)).isEmpty();
        assertThat(dataAge(920, 925, 925)).isEmpty();
        assertThat(dataAge(1220, 1225, 1225)).contains(305L);
    }
}
