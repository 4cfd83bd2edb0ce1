package io.drover.zookeeper;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates the cluster's folders once, before the first write. Used only on the adapter thread. */
final class ParentPaths {
    private final AsyncClient client;
    private final PathLayout layout;
    private @Nullable CompletableFuture<Void> made;

    ParentPaths(AsyncClient client, PathLayout layout) {
        this.client = client;
        this.layout = layout;
    }

    /** Completes when the folders exist. Fails if ZooKeeper is unreachable; the next call then retries. */
    CompletableFuture<Void> make() {
        CompletableFuture<Void> present = made;
        if (present != null && !present.isCompletedExceptionally()) {
            return present;
        }
        CompletableFuture<Void> making = CompletableFuture.allOf(
                layout.folders().stream().map(client::makeFolder).toArray(CompletableFuture<?>[]::new));
        made = making;
        return making;
    }
}
