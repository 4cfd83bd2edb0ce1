package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class EscalationTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Escalation escalation = new Escalation();

    @Test
    void aFailedPauseCountsFromTheFirstTryUntilTheEnd() {
        escalation.pauseBegins(NOW);
        escalation.pauseFailed();
        escalation.pauseBegins(NOW.plusSeconds(1));
        assertThat(escalation.hasFailedPause()).isTrue();
        assertThat(escalation.graceUntil()).isEqualTo(NOW);

        escalation.end();
        assertThat(escalation.hasFailedPause()).isFalse();
    }
}
