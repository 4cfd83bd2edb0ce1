package io.drover.zookeeper;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Coordination.Connection;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.vm.Assignments;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Commits transactions. Those that write the same node's assignments are serialized or batched, so only other processes
 * can change that record in between. All other transactions run concurrently.
 */
final class Committer {
    /** Size of the assignments cache, in nodes. Far more than a cluster has. */
    private static final int REMEMBERED_MAX = 256;

    private final AsyncClient client;
    private final PathLayout layout;
    private final ParentPaths folders;
    private final Writer writer;
    private final CommitQueue queue = new CommitQueue();
    private boolean isSending;
    /** Cached assignments. They may be stale, so the transaction checks their version. */
    private final Map<NodeId, Versioned<Assignments>> remembered = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<NodeId, Versioned<Assignments>> eldest) {
            return size() > REMEMBERED_MAX;
        }
    };

    Committer(AsyncClient client, PathLayout layout, ParentPaths folders, Writer writer) {
        this.client = client;
        this.layout = layout;
        this.folders = folders;
        this.writer = writer;
    }

    /**
     * Commits a transaction. The stage never fails.
     *
     * @throws IllegalArgumentException if it changes a record that only this adapter writes, or its epoch is invalid
     */
    CompletionStage<CommitOutcome> commit(Transaction transaction) {
        // ZooKeeper treats -1 as any version, and epoch 0 has no coordinator.
        if (transaction.epoch().filter(epoch -> epoch < 1).isPresent()) {
            throw new IllegalArgumentException("epoch: " + transaction.epoch().get() + " (expected: >= 1)");
        }
        for (Change change : transaction.changes()) {
            RecordKind<?> kind = change.key().kind();
            if (kind.equals(RecordKind.ASSIGNMENTS) || kind.equals(RecordKind.EPOCH) || kind.equals(RecordKind.LIVE)) {
                throw new IllegalArgumentException(
                        "transaction on " + change.key() + " (expected: not a record that follows from others)");
            }
        }
        return client.thread()
                .<CommitOutcome>submit(() -> enter(transaction))
                .exceptionally(error -> new CommitOutcome.Conflict("not sent: " + cause(error)));
    }

    private CompletionStage<CommitOutcome> enter(Transaction transaction) {
        PendingCommit entered = PendingCommit.of(transaction, MonotonicClock.SYSTEM.nanos());
        if (queue.add(entered)) {
            sendNext();
        }
        return entered.outcome();
    }

    /** Sends all ready batches. Avoids recursion when a batch ends immediately, as it does when disconnected. */
    private void sendNext() {
        if (isSending) {
            return;
        }
        isSending = true;
        try {
            for (List<PendingCommit> next = queue.next(); !next.isEmpty(); next = queue.next()) {
                send(next);
            }
        } finally {
            isSending = false;
        }
    }

    private void send(List<PendingCommit> group) {
        var _ = folders.make().thenCompose(ready -> commit(group)).whenComplete((done, error) -> {
            if (error != null) {
                // A commit that failed after being sent already has an outcome.
                CommitOutcome notSent = new CommitOutcome.Conflict("not sent: " + cause(error));
                group.forEach(each -> each.end(notSent));
            }
            queue.ended(group);
            sendNext();
        });
    }

    /** Commits a batch. If one transaction may have caused its rejection, retries each half separately. */
    private CompletableFuture<?> commit(List<PendingCommit> group) {
        Commit commit = new Commit(this, group);
        return start(commit, group.get(0).enteredNanos()).thenCompose(outcome -> {
            if (group.size() == 1 || !commit.isRefused()) {
                group.forEach(each -> each.end(outcome));
                return CompletableFuture.completedFuture(null);
            }
            int half = group.size() / 2;
            return commit(group.subList(0, half)).thenCompose(done -> commit(group.subList(half, group.size())));
        });
    }

    private CompletableFuture<CommitOutcome> start(Commit commit, long enteredNanos) {
        Duration waited = MonotonicClock.SYSTEM.since(enteredNanos);
        if (waited.compareTo(client.sessionTimeout()) > 0) {
            return conflict("not sent: waited " + waited + " for others before it");
        }
        // An unsent commit needs no recovery. The caller's next read waits for the connection.
        return client.connection() == Connection.CONNECTED
                ? commit.run()
                : conflict("not sent: no connection to ZooKeeper");
    }

    static CompletableFuture<CommitOutcome> conflict(String text) {
        return CompletableFuture.completedFuture(new CommitOutcome.Conflict(text));
    }

    /** Returns a node's assignments from the cache or the store, or empty if the record does not exist. */
    CompletableFuture<Optional<Versioned<Assignments>>> assignments(NodeId node) {
        Versioned<Assignments> known = remembered.get(node);
        if (known != null) {
            return CompletableFuture.completedFuture(Optional.of(known));
        }
        RecordKey<Assignments> key = RecordKey.assignmentsOf(node);
        return client.get(layout.path(key))
                .thenApply(stored -> stored.map(found -> ZooKeeperRecordStore.versioned(key, found)));
    }

    void remember(Versioned<Assignments> written) {
        remembered.put(written.value().node(), written);
    }

    void forget(NodeId node) {
        remembered.remove(node);
    }

    AsyncClient client() {
        return client;
    }

    PathLayout layout() {
        return layout;
    }

    Writer writer() {
        return writer;
    }

    static String cause(Throwable error) {
        return String.valueOf(AdapterThread.cause(error).getMessage());
    }
}
