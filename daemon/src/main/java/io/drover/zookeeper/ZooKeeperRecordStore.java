package io.drover.zookeeper;

import io.drover.codec.RecordCodec;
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
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Versioned records in ZooKeeper. */
final class ZooKeeperRecordStore implements RecordStore {
    /** A session's requests are served in order, and a write should not queue behind reads of every VM. */
    private static final int READS_AT_ONCE = 500;

    private final AsyncClient client;
    private final PathLayout layout;
    private final Committer committer;

    /** The announcements as last read. Used only on the adapter thread. */
    private @Nullable Announcements announcements;

    /**
     * The last listing of each kind, by name. The next one decodes only what has changed. Used only on the adapter
     * thread.
     */
    private final Map<RecordKind<?>, Map<String, Versioned<?>>> listed = new HashMap<>();

    /** The folder's contents and the id of the last transaction that created or deleted an entry. */
    private record Announcements(long changed, Listing<?> listing) {}

    ZooKeeperRecordStore(AsyncClient client, PathLayout layout, Committer committer) {
        this.client = client;
        this.layout = layout;
        this.committer = committer;
    }

    @Override
    public <T> CompletionStage<Optional<Versioned<T>>> read(RecordKey<T> key) {
        return client.thread().submit(() -> fetch(key));
    }

    @Override
    public <T> CompletionStage<List<Versioned<T>>> list(RecordKind<T> kind) {
        return survey(kind).thenApply(Listing::records);
    }

    @Override
    public <T> CompletionStage<Listing<T>> survey(RecordKind<T> kind) {
        if (PathLayout.isSingle(kind)) {
            return read(new RecordKey<>(kind, ""))
                    .thenApply(record -> new Listing<>(record.stream().toList()));
        }
        return client.thread().submit(() -> kind.equals(RecordKind.LIVE) ? announcements(kind) : fetchAll(kind));
    }

    /**
     * Lists the announcements, which every node requests constantly. They are never updated, so the cached listing is
     * valid until one is created or deleted.
     */
    private <T> CompletableFuture<Listing<T>> announcements(RecordKind<T> kind) {
        return client.exists(layout.folder(kind)).thenCompose(stat -> {
            long changed = stat.map(Stat::getPzxid).orElse(0L);
            Announcements known = announcements;
            if (known != null && known.changed == changed) {
                @SuppressWarnings("unchecked") // the cached listing has this kind
                Listing<T> same = (Listing<T>) known.listing;
                return CompletableFuture.completedFuture(same);
            }
            return fetchAll(kind).thenApply(found -> {
                announcements = new Announcements(changed, found);
                return found;
            });
        });
    }

    private <T> CompletableFuture<Listing<T>> fetchAll(RecordKind<T> kind) {
        return client.children(layout.folder(kind)).thenCompose(names -> fetchAll(kind, names.orElse(List.of())));
    }

    @Override
    public CompletionStage<CommitOutcome> commit(Transaction transaction) {
        return committer.commit(transaction);
    }

    @Override
    public Watch watch(RecordKey<?> key, Runnable hint) {
        return PathWatch.ofRecord(client, layout.path(key), hint);
    }

    @Override
    public Watch watchAll(Consumer<RecordKey<?>> hint, Runnable everything) {
        return PathWatch.ofTree(client, layout.root(), path -> layout.key(path).ifPresent(hint), everything);
    }

    private <T> CompletableFuture<Optional<Versioned<T>>> fetch(RecordKey<T> key) {
        return client.get(layout.path(key)).thenApply(stored -> stored.map(found -> decoded(key, found)));
    }

    @SuppressWarnings("unchecked") // a key's kind fixes the type of its record
    private <T> Versioned<T> decoded(RecordKey<T> key, Stored stored) {
        Versioned<T> known =
                (Versioned<T>) listed.getOrDefault(key.kind(), Map.of()).get(key.name());
        // Versions recur after a restore or a forced quorum, so the bytes count too.
        boolean isSame = known != null
                && known.version() == stored.stat().getVersion()
                && known.created() == stored.stat().getCzxid()
                && Arrays.equals(known.stored(), stored.bytes());
        return isSame ? Objects.requireNonNull(known) : versioned(key, stored);
    }

    private <T> CompletableFuture<Listing<T>> fetchAll(RecordKind<T> kind, List<String> names) {
        SortedMap<String, String> unreadable = new TreeMap<>();
        List<Versioned<T>> records = new ArrayList<>();
        List<String> sorted = names.stream().sorted().toList();
        CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
        for (int from = 0; from < sorted.size(); from += READS_AT_ONCE) {
            List<String> batch = sorted.subList(from, Math.min(sorted.size(), from + READS_AT_ONCE));
            done = done.thenCompose(previous -> fetchBatch(kind, batch, unreadable))
                    .thenAccept(records::addAll);
        }
        return done.thenApply(all -> {
            Map<String, Versioned<?>> byName = new HashMap<>();
            records.forEach(record -> byName.put(record.key().name(), record));
            listed.put(kind, byName);
            return new Listing<>(records, unreadable);
        });
    }

    private <T> CompletableFuture<List<Versioned<T>>> fetchBatch(
            RecordKind<T> kind, List<String> names, SortedMap<String, String> unreadable) {
        List<CompletableFuture<Optional<Versioned<T>>>> reads = names.stream()
                .map(name -> fetch(new RecordKey<>(kind, name)).exceptionally(failure -> {
                    if (AdapterThread.cause(failure) instanceof UnreadableRecordException known) {
                        unreadable.put(name, String.valueOf(known.getMessage()));
                        return Optional.empty();
                    }
                    throw new CompletionException(AdapterThread.cause(failure));
                }))
                .toList();
        return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                .thenApply(done -> {
                    List<Versioned<T>> records = new ArrayList<>();
                    // Skip records deleted since the folder was listed.
                    reads.forEach(read -> read.join().ifPresent(records::add));
                    return records;
                });
    }

    static <T> Versioned<T> versioned(RecordKey<T> key, Stored stored) {
        int version = stored.stat().getVersion();
        T value;
        try {
            value = RecordCodec.decode(key, stored.bytes(), version);
        } catch (CoordinationException e) {
            throw new UnreadableRecordException(String.valueOf(e.getMessage()), e);
        }
        return new Versioned<>(key, value, version, stored.stat().getCzxid(), stored.bytes());
    }
}
