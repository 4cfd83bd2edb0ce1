package io.drover.coordination.zookeeper;

import io.drover.coordination.WriteEvidence;
import io.drover.coordination.WriteEvidence.Fate;
import io.drover.coordination.codec.RecordCodec;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Finds out what became of a transaction whose answer was lost, by reading back what it would have written.
 *
 * <p>A record with the transaction's write id proves that it is stored. A record that somebody else has written instead
 * proves that it is not and never will be, because its versions cannot match any more. A record that is as it was before
 * proves that only in the session in which the transaction was sent: ZooKeeper handles the requests of one session in
 * their order, and refuses what an earlier connection of it still has under way. A transaction of an ended session may
 * still be on its way.
 */
final class CommitRecovery {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AsyncClient client;
    private final PathLayout layout;
    private final List<PlannedWrite<?>> writes;
    private final String writeId;
    private final SessionHandle sentIn;
    private final long deadlineNanos;
    private final CompletableFuture<Fate> verdict = new CompletableFuture<>();

    private CommitRecovery(
            AsyncClient client,
            PathLayout layout,
            List<PlannedWrite<?>> writes,
            String writeId,
            SessionHandle sentIn,
            Duration limit) {
        this.client = client;
        this.layout = layout;
        this.writes = writes;
        this.writeId = writeId;
        this.sentIn = sentIn;
        this.deadlineNanos = System.nanoTime() + limit.toNanos();
    }

    /**
     * Looks, again and again until the service answers or the limit has passed. Fails only if this connection is
     * closed.
     *
     * @param sentIn the session in which the transaction was sent
     */
    static CompletableFuture<Fate> of(
            AsyncClient client,
            PathLayout layout,
            List<PlannedWrite<?>> writes,
            String writeId,
            SessionHandle sentIn,
            Duration limit) {
        CommitRecovery settlement = new CommitRecovery(client, layout, writes, writeId, sentIn, limit);
        client.endWithConnection(settlement.verdict);
        var timer = client.thread().schedule(limit, () -> settlement.verdict.complete(Fate.UNKNOWN));
        settlement.look();
        return settlement.verdict.whenComplete((found, error) -> timer.cancel(false));
    }

    private void look() {
        if (verdict.isDone()) {
            return;
        }
        List<CompletableFuture<WriteEvidence>> reads;
        CompletableFuture<Void> synced = client.sync(layout.root());
        reads = writes.stream()
                .map(write -> synced.thenCompose(done -> client.get(layout.path(write.key())))
                        .thenApply(found -> evidence(write, found, writeId)))
                .toList();
        var unused = CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, error) -> {
                    if (error == null) {
                        boolean sameSession =
                                client.session().filter(sentIn::isSame).isPresent();
                        verdict.complete(WriteEvidence.judge(
                                reads.stream().map(CompletableFuture::join).toList(), sameSession));
                    } else if (System.nanoTime() - deadlineNanos >= 0) {
                        verdict.complete(Fate.UNKNOWN);
                    } else {
                        client.thread().later(PAUSE, this::look);
                    }
                });
    }

    /** What the record that is there now tells about a write. */
    static WriteEvidence evidence(PlannedWrite<?> write, Optional<Stored> found, String writeId) {
        return switch (write.action()) {
            case CREATE ->
                found.map(stored -> ofPresent(write, stored, 0, writeId)).orElse(WriteEvidence.UNCHANGED);
            case UPDATE ->
                found.map(stored -> ofPresent(write, stored, write.version() + 1, writeId))
                        .orElse(WriteEvidence.SILENT);
            case DELETE ->
                found.map(stored -> stored.stat().getVersion() == write.version()
                                ? WriteEvidence.UNCHANGED
                                : WriteEvidence.SOMEONE_ELSES)
                        .orElse(WriteEvidence.GONE);
            // Whether a record was only looked at cannot be seen in it.
            case CHECK -> WriteEvidence.SILENT;
        };
    }

    private static WriteEvidence ofPresent(PlannedWrite<?> write, Stored stored, int ourVersion, String writeId) {
        if (RecordCodec.provenance(write.key(), stored.bytes()).getWriteId().equals(writeId)) {
            return WriteEvidence.OURS;
        }
        return WriteEvidence.ofVersion(stored.stat().getVersion(), ourVersion);
    }
}
