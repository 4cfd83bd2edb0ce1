package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EscalationTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Escalation escalation = new Escalation();

    @Test
    void everyOrderOfEventsKeepsTheTable() {
        EveryOrder.keepsTheTable(
                Escalation::new,
                Escalation::state,
                List.of(Escalation::pauseFailed, it -> it.saveBegins(NOW), Escalation::mayRun));
    }

    @Test
    void whatIsUsedUpStaysSoUntilTheGuestMayRun() {
        escalation.pauseFailed();
        assertThat(escalation.hasTriedSave()).isFalse();

        escalation.saveBegins(NOW);
        assertThat(escalation.hasFailedPause()).isTrue();
        assertThat(escalation.hasTriedSave()).isTrue();
        assertThat(escalation.savingUntil()).isEqualTo(NOW.plus(Timeouts.SAVING));

        escalation.mayRun();
        assertThat(escalation.hasFailedPause()).isFalse();
        assertThat(escalation.hasTriedSave()).isFalse();
    }
}
