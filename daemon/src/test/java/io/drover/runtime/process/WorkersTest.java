package io.drover.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class WorkersTest {
    @Test
    void reusesAnIdleThread() {
        try (Workers workers = new Workers("test")) {
            Thread first =
                    workers.call(Thread::currentThread).toCompletableFuture().join();
            await().until(() -> first.getState() == Thread.State.WAITING);

            assertThat(workers.call(Thread::currentThread).toCompletableFuture().join())
                    .isSameAs(first);
        }
    }

    @Test
    void growsToItsLimitThenQueuesThenRejects() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(3);
        CompletableFuture<String> end = new CompletableFuture<>();
        List<CompletableFuture<Thread>> calls = new ArrayList<>();
        try (Workers workers = new Workers("test", 3)) {
            for (int i = 0; i < 3 + Workers.QUEUE; i++) {
                calls.add(workers.call(() -> {
                            begun.countDown();
                            end.join();
                            return Thread.currentThread();
                        })
                        .toCompletableFuture());
            }
            begun.await();
            assertThat(workers.call(Thread::currentThread)).isCompletedExceptionally();

            end.complete("");
            assertThat(calls.stream().map(CompletableFuture::join).distinct()).hasSize(3);
        }
    }
}
