package io.drover.zookeeper;

import io.drover.codec.RecordCodec;
import io.drover.coordination.WriteEvidence;
import io.drover.coordination.WriteEvidence.Fate;
import io.drover.platform.polling.Deadline;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Determines the outcome of a transaction whose response was lost, by reading back its records.
 *
 * <p>A record with the transaction's write id proves that it committed. A record written by someone else instead proves
 * that it did not and never will, because its versions can no longer match. An unchanged record proves this only within
 * the session that sent the transaction: ZooKeeper handles a session's requests in order and rejects any still in
 * flight from an earlier connection of that session. A transaction from an ended session may still be in flight.
 */
final class CommitRecovery {
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AsyncClient client;
    private final PathLayout layout;
    private final List<PlannedWrite<?>> writes;
    private final String writeId;
    private final SessionHandle sentIn;
    private final Deadline end;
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
        this.end = MonotonicClock.SYSTEM.in(limit);
    }

    /**
     * Polls until ZooKeeper responds or the time limit expires. Fails only if this connection is closed.
     *
     * @param sentIn the session that sent the transaction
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
        settlement.poll();
        return settlement.verdict.whenComplete((found, error) -> timer.cancel(false));
    }

    private void poll() {
        if (verdict.isDone()) {
            return;
        }
        List<CompletableFuture<WriteEvidence>> reads;
        CompletableFuture<Void> synced = client.sync(layout.root());
        reads = writes.stream()
                .map(write -> synced.thenCompose(done -> client.get(layout.path(write.key())))
                        .thenApply(found -> evidence(write, found, writeId)))
                .toList();
        var _ = CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                .whenComplete((done, error) -> {
                    if (error == null) {
                        boolean sameSession =
                                client.session().filter(sentIn::equals).isPresent();
                        verdict.complete(WriteEvidence.judge(
                                reads.stream().map(CompletableFuture::join).toList(), sameSession));
                    } else if (end.isOver()) {
                        verdict.complete(Fate.UNKNOWN);
                    } else {
                        client.thread().later(PAUSE, this::poll);
                    }
                });
    }

    /** Returns what the current record reveals about a write. */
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
            // A check leaves no trace in the record.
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
