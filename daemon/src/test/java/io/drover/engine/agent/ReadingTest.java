package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class ReadingTest {
    private static final Instant NOW = Instant.EPOCH;

    private final Reading reading = new Reading();

    @Test
    void aHintDuringAReadCallsForOneMore() {
        assertThat(reading.want()).isTrue();

        reading.begin(1, NOW);
        assertThat(reading.want()).isFalse();
        assertThat(reading.want()).isFalse();
        assertThat(reading.end()).isTrue();

        reading.begin(2, NOW);
        assertThat(reading.end()).isFalse();
    }

    @Test
    void lateAndRepeatedAnswersAreNotAwaited() {
        reading.begin(1, NOW);
        reading.begin(2, NOW);
        assertThat(reading.awaits(1)).isFalse();
        assertThat(reading.awaits(2)).isTrue();

        reading.end();
        assertThat(reading.awaits(2)).isFalse();
    }

    @Test
    void aPlanNeitherDelaysAReadNorShortensItsTimeout() {
        reading.plan(NOW);
        reading.plan(NOW.plusSeconds(1));
        assertThat(reading.dueAt()).isEqualTo(NOW);

        reading.begin(1, NOW);
        reading.plan(NOW);
        assertThat(reading.dueAt()).isEqualTo(NOW.plus(Timeouts.RESPONSE));
    }
}
