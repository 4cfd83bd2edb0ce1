package io.drover.engine.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.model.report.GuestWait;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StorageWaitTest {

    private final StartWait storage = new StartWait();

    @Test
    void eachWaitBeginsWithShortPauses() {
        assertThat(storage.failed("a lock", true)).isEqualTo(Duration.ofMillis(500));
        assertThat(storage.failed("a lock", true)).isEqualTo(Duration.ofSeconds(1));

        storage.end();
        assertThat(storage.failed("a lock", true)).isEqualTo(Duration.ofMillis(500));
    }

    @Test
    void startIsLockedOutOnlyAfterItsFilesWereLockedForFifteenSecondsOnEnd() {
        for (int tries = 0; tries < 20; tries++) {
            storage.failed("a copy", false);
        }
        storage.failed("a lock", true);
        assertThat(storage.awaited().kind()).isEqualTo(GuestWait.Kind.HOST);

        storage.end();
        Duration waited = Duration.ZERO;
        while (waited.toSeconds() < 15) {
            waited = waited.plus(storage.failed("a lock", true));
            assertThat(storage.awaited().kind()).isEqualTo(GuestWait.Kind.HOST);
        }
        storage.failed("a lock", true);
        assertThat(storage.awaited()).isEqualTo(new GuestWait(GuestWait.Kind.LOCKED_OUT, "a lock"));

        storage.failed("its storage", false);
        assertThat(storage.awaited().kind()).isEqualTo(GuestWait.Kind.HOST);
    }
}
