package io.drover.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Runs the building of answers, which can take seconds. The JDK's common pool must stay free of that: it reports the end
 * of a process and the answer of a fencing device, and has only one thread on a host with two processors.
 */
public final class AnswerThreads {
    private AnswerThreads() {}

    /** Starts a task on a virtual thread. At most as many compute at once as the host has processors. */
    public static void start(Runnable task) {
        Thread.ofVirtual().name("drover-answer").start(task);
    }

    /** Builds an answer on a virtual thread, where it may {@linkplain #await wait}. */
    static <T> CompletionStage<T> build(Supplier<T> answer) {
        return CompletableFuture.supplyAsync(answer, AnswerThreads::start);
    }

    /**
     * Waits for a stage's value. Call it only on one of these threads, never on a loop.
     *
     * @throws CompletionException with the stage's failure as its cause
     */
    static <T> T await(CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
