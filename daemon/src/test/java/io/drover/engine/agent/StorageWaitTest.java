package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class StorageWaitTest {

    private final StartWait storage = new StartWait();

    @Test
    void eachWaitBeginsWithShortPauses() {
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofMillis(500));
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofSeconds(1));

        storage.end();
        assertThat(storage.failed("a lock")).isEqualTo(Duration.ofMillis(500));
    }
}
