package io.drover.node;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.CoordinationException;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.UnreadableRecordException;
import io.drover.coordination.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Records in memory, with real compare-and-set; every stage has ended when it is returned. Safe for any thread. */
public final class MemoryRecords implements RecordStore {
    private final Map<String, Versioned<?>> records = new TreeMap<>();
    private final List<Consumer<RecordKey<?>>> hints = new CopyOnWriteArrayList<>();
    private volatile Predicate<String> unreadable = path -> false;
    private volatile boolean isUnreachable;
    private volatile Predicate<String> foreign = path -> false;
    private long lives;

    /** Without records. */
    public MemoryRecords() {}

    /** Stores a record, whatever was there. */
    public <T> Versioned<T> put(RecordKey<T> key, T value) {
        Versioned<T> stored;
        synchronized (this) {
            Versioned<?> before = records.get(key.path());
            stored = before == null
                    ? new Versioned<>(key, value, 0, ++lives, new byte[0])
                    : new Versioned<>(key, value, before.version() + 1, before.created(), new byte[0]);
            records.put(key.path(), stored);
        }
        hints.forEach(hint -> hint.accept(key));
        return stored;
    }

    /** A record as it is now. */
    @SuppressWarnings("unchecked") // a key fixes the type of its record
    public synchronized <T> Optional<Versioned<T>> find(RecordKey<T> key) {
        return Optional.ofNullable((Versioned<T>) records.get(key.path()));
    }

    /** Removes a record of which nobody is told. */
    public synchronized void removeUnseen(RecordKey<?> key) {
        records.remove(key.path());
    }

    /** The service answers nobody, or does again. */
    public void setUnreachable(boolean next) {
        isUnreachable = next;
    }

    /** Readings of these records, and of these kinds' folders, fail from now on. */
    public void setUnreadable(Predicate<String> paths) {
        unreadable = paths;
    }

    /** These records are there, and of a later version of Drover, which nobody here can read. */
    public void setUnmanaged(Predicate<String> paths) {
        foreign = paths;
    }

    private boolean isReadable(String path) {
        return !isUnreachable && !unreadable.test(path);
    }

    private static CoordinationException noConnection() {
        return new CoordinationException("no connection");
    }

    @Override
    public <T> CompletionStage<Optional<Versioned<T>>> read(RecordKey<T> key) {
        if (isReadable(key.path()) && foreign.test(key.path())) {
            return CompletableFuture.failedFuture(
                    new UnreadableRecordException("a word of a later version", noConnection()));
        }
        return isReadable(key.path())
                ? CompletableFuture.completedFuture(find(key))
                : CompletableFuture.failedFuture(noConnection());
    }

    @Override
    @SuppressWarnings("unchecked") // a kind fixes the type of its records
    public <T> CompletionStage<List<Versioned<T>>> list(RecordKind<T> kind) {
        if (!isReadable(kind.folder())) {
            return CompletableFuture.failedFuture(noConnection());
        }
        List<Versioned<T>> found = new ArrayList<>();
        synchronized (this) {
            records.values().stream()
                    .filter(record -> record.key().kind().equals(kind))
                    .forEach(record -> found.add((Versioned<T>) record));
        }
        return CompletableFuture.completedFuture(found);
    }

    @Override
    public <T> CompletionStage<Listing<T>> survey(RecordKind<T> kind) {
        return list(kind).thenApply(found -> {
            TreeMap<String, String> unreadable = new TreeMap<>();
            List<Versioned<T>> readable = new ArrayList<>(found);
            readable.removeIf(record -> foreign.test(record.key().path())
                    && unreadable.put(record.key().name(), "a word of a later version") == null);
            return new Listing<>(readable, unreadable);
        });
    }

    @Override
    public CompletionStage<CommitOutcome> commit(Transaction transaction) {
        if (isUnreachable) {
            return CompletableFuture.completedFuture(new CommitOutcome.Unknown("no connection"));
        }
        List<Versioned<?>> written = new ArrayList<>();
        synchronized (this) {
            for (Change change : transaction.changes()) {
                if (!isAsSeen(change)) {
                    return CompletableFuture.completedFuture(
                            new CommitOutcome.Conflict(change.key() + " changed meanwhile"));
                }
            }
            transaction.changes().forEach(change -> apply(change).ifPresent(written::add));
        }
        transaction.changes().forEach(change -> hints.forEach(hint -> hint.accept(change.key())));
        return CompletableFuture.completedFuture(new CommitOutcome.Committed(written));
    }

    private boolean isAsSeen(Change change) {
        Optional<Integer> version =
                Optional.ofNullable(records.get(change.key().path())).map(Versioned::version);
        return switch (change) {
            case Change.Update<?> update ->
                version.equals(Optional.of(update.seen().version()));
            case Change.Check<?> check ->
                version.equals(Optional.of(check.seen().version()));
            case Change.Delete<?> delete ->
                version.equals(Optional.of(delete.seen().version()));
            default -> version.isEmpty();
        };
    }

    private Optional<Versioned<?>> apply(Change change) {
        if (change instanceof Change.Create<?> create) {
            return Optional.of(written(create.key(), create.value(), 0, ++lives));
        } else if (change instanceof Change.Update<?> update) {
            long created = records.get(update.key().path()).created();
            return Optional.of(
                    written(update.key(), update.next(), update.seen().version() + 1, created));
        } else if (change instanceof Change.Delete<?> delete) {
            records.remove(delete.key().path());
        }
        return Optional.empty();
    }

    @SuppressWarnings("unchecked") // a change has a value of its key's type
    private <T> Versioned<T> written(RecordKey<T> key, Object value, int version, long created) {
        Versioned<T> next = new Versioned<>(key, (T) value, version, created, new byte[0]);
        records.put(key.path(), next);
        return next;
    }

    @Override
    public Watch watch(RecordKey<?> key, Runnable hint) {
        return watchAll(
                changed -> {
                    if (changed.equals(key)) {
                        hint.run();
                    }
                },
                hint);
    }

    @Override
    public Watch watchAll(Consumer<RecordKey<?>> hint, Runnable everything) {
        hints.add(hint);
        everything.run();
        return () -> hints.remove(hint);
    }
}
