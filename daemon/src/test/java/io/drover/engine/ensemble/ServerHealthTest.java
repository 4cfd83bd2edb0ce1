package io.drover.engine.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ServerHealthTest {
    private Instant now = Instant.EPOCH;
    private final ServerHealth health = new ServerHealth();

    private void pass(int seconds, boolean isServing) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            health.member(() -> isServing, now);
        }
    }

    @Test
    void aServerThatStaysSilentIsReportedUntilItServesAgain() {
        pass(10, false);
        assertThat(health.warning()).isEmpty();
        pass(1, false);
        assertThat(health.warning()).isPresent();
        pass(1, true);
        assertThat(health.warning()).isEmpty();
    }

    @Test
    void anOutageOfTheWholeEnsembleDoesNotCountAgainstIt() {
        pass(5, false);
        now = now.plusSeconds(600);
        health.excuse();
        pass(10, false);
        assertThat(health.warning()).isEmpty();
    }
}
