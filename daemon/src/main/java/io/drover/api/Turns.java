package io.drover.api;

import io.grpc.Context;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Builds only a few memory-heavy responses at a time, skipping cancelled calls. Thread-safe. */
public final class Turns {
    private final Queue<CompletableFuture<Void>> waiting = new ArrayDeque<>();
    private int free;

    /** Builds one at a time. */
    public Turns() {
        this(1);
    }

    Turns(int atOnce) {
        this.free = atOnce;
    }

    /** Starts answering the current call on another thread once its turn has come. */
    public <T> CompletionStage<T> next(Supplier<CompletionStage<T>> answer) {
        Context call = Context.current();
        return enter().thenComposeAsync(
                        nothing -> call.isCancelled()
                                ? CompletableFuture.<T>failedStage(Status.CANCELLED.asRuntimeException())
                                : answer.get(),
                        AnswerThreads::start)
                .whenComplete((value, failure) -> leave());
    }

    /** Like {@link #next}, for an answer that is complete when the supplier returns. The supplier may block. */
    public <T> CompletionStage<T> compute(Supplier<T> answer) {
        return next(() -> CompletableFuture.completedStage(answer.get()));
    }

    private synchronized CompletableFuture<Void> enter() {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        if (free > 0) {
            free--;
            turn.complete(null);
        } else {
            waiting.add(turn);
        }
        return turn;
    }

    private synchronized void leave() {
        if (waiting.isEmpty()) {
            free++;
        } else {
            waiting.remove().complete(null);
        }
    }
}
