package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StorageWaitTest {
    private static final Instant NOW = Instant.EPOCH;

    private final StartWait storage = new StartWait();

    @Test
    void eachWaitBeginsWithShortPauses() {
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofMillis(500));
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofSeconds(1));

        storage.end();
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void filesAreClosedOnlyForAWaitingStartAndNotTooOften() {
        assertThat(storage.takeTurnToClose(NOW)).isFalse();

        storage.failed("a lock");
        assertThat(storage.takeTurnToClose(NOW)).isTrue();
        assertThat(storage.takeTurnToClose(NOW.plusSeconds(9))).isFalse();
        assertThat(storage.takeTurnToClose(NOW.plusSeconds(10))).isTrue();
    }
}
