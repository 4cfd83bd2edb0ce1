package io.drover.node;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Versioned;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Reads records, retrying until the read succeeds. Runs on the node's loop. */
final class RecordReader {
    private static final Duration AGAIN = Duration.ofSeconds(1);
    private static final Duration AGAIN_IN_A_HURRY = Duration.ofMillis(100);

    private final Loop loop;
    private final RecordStore store;
    private final Log log;
    private final BooleanSupplier isInAHurry;

    RecordReader(Loop loop, RecordStore store, Log log) {
        this(loop, store, log, () -> false);
    }

    RecordReader(Loop loop, RecordStore store, Log log, BooleanSupplier isInAHurry) {
        this.isInAHurry = isInAHurry;
        this.loop = loop;
        this.store = store;
        this.log = log;
    }

    /** Reads a record now, and whenever it may have changed. */
    <T> void follow(RecordKey<T> key, Consumer<Optional<T>> reader) {
        store.watch(key, () -> loop.execute(() -> read(key, reader)));
    }

    <T> void list(RecordKind<T> kind, Consumer<List<T>> reader) {
        loop.when(store.list(kind), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> kind.folder() + " could not be listed: " + failure);
                loop.after(AGAIN, () -> list(kind, reader));
            } else {
                reader.accept(found.stream().map(Versioned::value).toList());
            }
        });
    }

    <T> void read(RecordKey<T> key, Consumer<Optional<T>> reader) {
        loop.when(store.read(key), (found, failure) -> {
            if (failure != null) {
                log.detail(() -> key + " could not be read: " + failure);
                loop.after(isInAHurry.getAsBoolean() ? AGAIN_IN_A_HURRY : AGAIN, () -> read(key, reader));
            } else {
                reader.accept(found.map(Versioned::value));
            }
        });
    }
}
