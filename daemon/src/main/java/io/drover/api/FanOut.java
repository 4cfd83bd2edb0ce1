package io.drover.api;

import io.drover.model.NodeId;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Asks many agents, but only a few at a time, so that their answers are never all in memory. */
public final class FanOut {
    static final int AT_ONCE = 12;

    private FanOut() {}

    /**
     * Completes with the sorted names of the nodes whose stages have failed.
     *
     * @param ask called on any thread; its stage completes once the answer is no longer needed
     */
    public static CompletionStage<List<String>> ask(
            Collection<NodeId> nodes, Function<NodeId, CompletionStage<?>> ask) {
        Queue<NodeId> waiting = new ConcurrentLinkedQueue<>(nodes);
        Set<String> silent = new ConcurrentSkipListSet<>();
        return CompletableFuture.allOf(Stream.generate(() -> askInTurn(waiting, ask, silent))
                        .limit(AT_ONCE)
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> List.copyOf(silent));
    }

    private static CompletableFuture<Void> askInTurn(
            Queue<NodeId> waiting, Function<NodeId, CompletionStage<?>> ask, Set<String> silent) {
        for (NodeId node = waiting.poll(); node != null; node = waiting.poll()) {
            String name = node.value();
            CompletableFuture<Boolean> asked = ask.apply(node)
                    .handle((answer, failure) -> failure != null && silent.add(name))
                    .toCompletableFuture();
            if (!asked.isDone()) {
                return asked.thenCompose(done -> askInTurn(waiting, ask, silent));
            }
        }
        return CompletableFuture.completedFuture(null);
    }
}
