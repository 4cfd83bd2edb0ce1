package io.drover.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class EventLoopTest {
    @Test
    void floodedLoopRefusesCallersButLosesNoCompletion() {
        try (EventLoop loop = new EventLoop("flooded", InstantSource.system(), Thread.NORM_PRIORITY)) {
            for (int i = 0; i <= EventLoop.QUEUE_LIMIT; i++) {
                loop.after(Duration.ofHours(1), () -> {});
            }
            CompletableFuture<String> done = CompletableFuture.completedFuture("paused");
            CompletableFuture<String> heard = new CompletableFuture<>();

            loop.when(done, (value, failure) -> heard.complete(value));

            assertThat(heard).succeedsWithin(Duration.ofSeconds(30)).isEqualTo("paused");
            assertThatThrownBy(() -> loop.ask(() -> done).join()).isInstanceOf(RejectedExecutionException.class);
        }
    }

    @Test
    void anErrorIsReportedToTheProcess() {
        try (EventLoop loop = new EventLoop("failing", InstantSource.system(), Thread.NORM_PRIORITY)) {
            CompletableFuture<Throwable> reported = new CompletableFuture<>();
            Error failed = new InternalError("a fault occurred in an unsafe memory access operation");

            loop.execute(() -> {
                Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> reported.complete(failure));
                throw failed;
            });

            assertThat(reported).succeedsWithin(Duration.ofSeconds(30)).isSameAs(failed);
        }
    }
}
