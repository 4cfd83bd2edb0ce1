package io.drover.api;

import io.grpc.Context;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Builds memory-heavy responses one at a time, skipping cancelled calls. Thread-safe. */
public final class Turns {
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);

    /** Starts answering the current call on another thread once the previous answer has finished. */
    public <T> CompletionStage<T> next(Supplier<CompletionStage<T>> answer) {
        Context call = Context.current();
        CompletableFuture<Void> mine = new CompletableFuture<>();
        CompletableFuture<Void> before;
        synchronized (this) {
            before = last;
            last = mine;
        }
        return before.thenComposeAsync(nothing -> call.isCancelled()
                        ? CompletableFuture.<T>failedStage(Status.CANCELLED.asRuntimeException())
                        : answer.get())
                .whenComplete((value, failure) -> mine.complete(null));
    }
}
