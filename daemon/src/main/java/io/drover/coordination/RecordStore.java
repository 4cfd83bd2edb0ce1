package io.drover.coordination;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Versioned records. Thread-safe. Results arrive on an adapter thread, which must not be blocked. A stage fails with
 * {@link CoordinationException} if the service is unavailable.
 */
public interface RecordStore {
    /**
     * Reads one record; empty if there is none. Fails with {@link UnreadableRecordException} if it exists but this
     * version of Drover cannot read it.
     */
    <T> CompletionStage<Optional<Versioned<T>>> read(RecordKey<T> key);

    /** Reads all records of a kind that this version of Drover can read, sorted by name. */
    <T> CompletionStage<List<Versioned<T>>> list(RecordKind<T> kind);

    /** Like {@code list}, but also reports unreadable records. A store that keeps no bytes has none. */
    default <T> CompletionStage<Listing<T>> survey(RecordKind<T> kind) {
        return list(kind).thenApply(Listing::new);
    }

    /** Commits a transaction. The stage never fails; every outcome is a value. */
    CompletionStage<CommitOutcome> commit(Transaction transaction);

    /**
     * Calls back whenever the record may have changed: initially, after each change and after each reconnection. This
     * is only a notification, so the record must be read again.
     */
    Watch watch(RecordKey<?> key, Runnable hint);

    /**
     * Calls back with the key of any record that may have changed. Calls {@code everything} when all may have changed:
     * initially and after each reconnection.
     */
    Watch watchAll(java.util.function.Consumer<RecordKey<?>> hint, Runnable everything);

    /** A cancellable watch. */
    interface Watch extends AutoCloseable {
        /** Cancels the watch. A callback may still be in flight. */
        @Override
        void close();
    }
}
