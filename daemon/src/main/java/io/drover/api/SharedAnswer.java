package io.drover.api;

import io.grpc.Context;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds one answer for all callers that are waiting. Nobody gets an answer that was begun before the call, so it shows
 * the caller's earlier changes. Thread-safe.
 */
public final class SharedAnswer<T> {
    private final Supplier<CompletionStage<T>> build;
    private final Turns turns = new Turns();
    private @Nullable CompletionStage<T> next;

    public SharedAnswer(Supplier<CompletionStage<T>> build) {
        this.build = build;
    }

    /** Returns a stage of the caller's own, which it may complete early. */
    public synchronized CompletionStage<T> get() {
        if (next == null) {
            // The answer must not be cancelled with its first caller.
            Context.ROOT.run(() -> next = turns.next(this::begin));
        }
        return Objects.requireNonNull(next).thenApply(Function.identity());
    }

    private CompletionStage<T> begin() {
        synchronized (this) {
            next = null;
        }
        return build.get();
    }
}
