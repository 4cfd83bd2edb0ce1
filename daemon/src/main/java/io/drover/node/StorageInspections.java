package io.drover.node;

import io.drover.model.report.StorageFacts;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Keeps the host's {@link StorageFacts} up to date. One inspection runs at a time, so a share that hangs blocks at most
 * one worker. Runs on the node's loop.
 */
final class StorageInspections {
    private static final Duration EVERY = Duration.ofMinutes(1);

    /** Older facts are not reported: a permission may have been withdrawn since. */
    private static final Duration VALID = Duration.ofMinutes(3);

    private final Loop loop;
    private final Function<Set<String>, CompletionStage<StorageFacts>> inspect;
    private Set<String> inspected = Set.of();
    private StorageFacts facts = StorageFacts.UNKNOWN;
    private Instant finishedAt = Instant.MIN;
    private boolean isRunning;

    StorageInspections(Loop loop, Function<Set<String>, CompletionStage<StorageFacts>> inspect) {
        this.loop = loop;
        this.inspect = inspect;
    }

    /** Begins an inspection if one is due, or if VMs use a new share. */
    void refresh(Set<String> shares) {
        if (isRunning || (inspected.containsAll(shares) && !isOlderThan(EVERY))) {
            return;
        }
        isRunning = true;
        inspected = Set.copyOf(shares);
        loop.when(inspect.apply(inspected), (found, failure) -> {
            isRunning = false;
            finishedAt = loop.instant();
            facts = failure == null ? found : StorageFacts.UNKNOWN;
        });
    }

    StorageFacts latest() {
        return isOlderThan(VALID) ? StorageFacts.UNKNOWN : facts;
    }

    private boolean isOlderThan(Duration age) {
        return !loop.instant().isBefore(finishedAt.plus(age));
    }
}
