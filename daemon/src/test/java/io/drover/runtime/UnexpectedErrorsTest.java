package io.drover.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.runtime.process.EventLoop;
import io.drover.runtime.process.Workers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An error in one task must not silently stop an agent's work. */
class UnexpectedErrorsTest {
    @Test
    void aPeriodicTaskRunsAgain() {
        AtomicInteger runs = new AtomicInteger();
        try (EventLoop loop = new EventLoop("test", InstantSource.system(), Thread.NORM_PRIORITY)) {
            var _ = loop.every(Duration.ofMillis(10), () -> {
                if (runs.incrementAndGet() == 1) {
                    throw new AssertionError("unhandled");
                }
            });

            await().atMost(Duration.ofSeconds(30)).until(() -> runs.get() > 1);
        }
    }

    @Test
    void aBlockingCallFailsInsteadOfHanging() {
        try (Workers workers = new Workers("test")) {
            CompletionStage<Object> call = workers.call(() -> {
                throw new AssertionError("unhandled");
            });

            assertThat(call)
                    .failsWithin(Duration.ofSeconds(30))
                    .withThrowableThat()
                    .withCauseInstanceOf(AssertionError.class);
        }
    }
}
