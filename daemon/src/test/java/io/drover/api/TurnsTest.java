package io.drover.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Context;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TurnsTest {
    private final Turns turns = new Turns();

    @Test
    void answerBeginsWhenTheOneBeforeHasEndedHoweverItDid() throws Exception {
        CompletableFuture<String> slow = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        CompletableFuture<String> first = turns.next(() -> slow).toCompletableFuture();
        CompletableFuture<Integer> second = turns.next(() -> CompletableFuture.completedStage(begun.incrementAndGet()))
                .toCompletableFuture();
        assertThat(begun).hasValue(0);

        slow.completeExceptionally(new IllegalStateException("broken"));

        assertThat(second.get(30, TimeUnit.SECONDS)).isEqualTo(1);
        assertThat(first).failsWithin(30, TimeUnit.SECONDS).withThrowableThat().withMessageContaining("broken");
    }

    @Test
    void theEndOfAProcessIsNoticedWhileAnswersAreBuilt() throws Exception {
        Semaphore mayEnd = new Semaphore(0);
        int answers = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch begun = new CountDownLatch(answers);
        try {
            for (int i = 0; i < answers; i++) {
                var _ = new Turns().compute(() -> {
                    begun.countDown();
                    mayEnd.acquireUninterruptibly();
                    return "built";
                });
            }
            assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();

            String java = ProcessHandle.current().info().command().orElseThrow();
            assertThat(new ProcessBuilder(java, "-version").start().onExit()).succeedsWithin(30, TimeUnit.SECONDS);
        } finally {
            mayEnd.release(answers);
        }
    }

    @Test
    void aCallerThatStopsWaitingLosesItsTurn() {
        AtomicInteger begun = new AtomicInteger();
        Context.CancellableContext call = Context.current().withCancellation();
        call.cancel(null);
        Context before = call.attach();
        try {
            assertThatThrownBy(() -> turns.next(() -> CompletableFuture.completedStage(begun.incrementAndGet()))
                            .toCompletableFuture()
                            .get(30, TimeUnit.SECONDS))
                    .hasMessageContaining("CANCELLED");
        } finally {
            call.detach(before);
        }
        assertThat(begun).hasValue(0);
    }
}
