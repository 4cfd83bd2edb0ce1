package io.drover.zookeeper;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.vm.Assignments;
import io.drover.proto.v1.Provenance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;

/**
 * An in-flight batch of transactions, usually just one, committed atomically. The epoch check comes first, then the
 * changes in order, then the derived assignments. The batch is resent only after a conflict on the assignments alone,
 * which is a definite answer. It is never resent after a lost response.
 */
final class Commit {
    /** Attempt limit when other processes keep changing the same assignments. Each loss means another won. */
    private static final int ATTEMPTS_MAX = 50;

    /** ZooKeeper disconnects a client that sends more than 1 MiB at once. */
    private static final int BYTES_MOST = 1_000_000;

    private final Committer committer;
    private final List<Transaction> transactions;
    private final List<VmChange> vms;

    /** The nodes whose assignments are affected. */
    private final List<NodeId> nodes;

    /** The epoch of the coordinator that issued the batch; empty for an agent. */
    private final Optional<Long> epoch;

    private final Provenance provenance;
    private int attempts;
    private boolean isRefused;

    /**
     * Prepares a batch without sending it.
     *
     * @param group one or more commits of the same epoch
     */
    Commit(Committer committer, List<PendingCommit> group) {
        this.committer = committer;
        this.transactions = group.stream().map(PendingCommit::transaction).toList();
        this.vms = group.stream().flatMap(each -> each.vm().stream()).toList();
        this.nodes = vms.stream()
                .flatMap(vm -> vm.nodes().stream())
                .distinct()
                .sorted()
                .toList();
        this.epoch = transactions.get(0).epoch();
        this.provenance = committer.writer().provenance(transactions.get(0).operation(), epoch.orElse(0L));
    }

    /** Returns whether the batch was rejected for a reason that one transaction could have caused. */
    boolean isRefused() {
        return isRefused;
    }

    private CompletableFuture<CommitOutcome> refuse(CommitOutcome outcome) {
        isRefused = true;
        return CompletableFuture.completedFuture(outcome);
    }

    private CompletableFuture<CommitOutcome> conflict(String text) {
        return refuse(new CommitOutcome.Conflict(text));
    }

    CompletableFuture<CommitOutcome> run() {
        attempts++;
        List<CompletableFuture<Optional<Versioned<Assignments>>>> reads =
                nodes.stream().map(committer::assignments).toList();
        return CompletableFuture.allOf(reads.toArray(CompletableFuture<?>[]::new))
                .thenCompose(done -> {
                    if (reads.stream().anyMatch(read -> isOfAnother(read.join()))) {
                        return seenIsGone();
                    }
                    List<PlannedWrite<?>> writes = new ArrayList<>(changes());
                    for (int i = 0; i < nodes.size(); i++) {
                        assignments(nodes.get(i), reads.get(i).join()).ifPresent(writes::add);
                    }
                    return send(writes);
                });
    }

    /** Returns whether a node's assignments refer to a different VM record than the one that was read. */
    private boolean isOfAnother(Optional<Versioned<Assignments>> assignments) {
        return assignments.isPresent()
                && vms.stream()
                        .flatMap(vm -> vm.seen().stream())
                        .anyMatch(seen -> !seen.fits(assignments.get().value()));
    }

    /** Handles a mismatch that the version check could miss: a recreated record may have the same version. */
    private CompletableFuture<CommitOutcome> seenIsGone() {
        nodes.forEach(committer::forget);
        // On the first attempt the mismatch may be due to a stale cache.
        return attempts == 1
                ? run()
                : conflict(vms.get(0).key() + " has changed since it was read: assignments tell of another");
    }

    private List<PlannedWrite<?>> changes() {
        List<PlannedWrite<?>> writes = new ArrayList<>();
        for (Transaction transaction : transactions) {
            Provenance own = provenance.toBuilder()
                    .setOperation(
                            transaction.operation().map(OperationId::value).orElse(""))
                    .build();
            transaction.changes().forEach(change -> writes.add(plan(change, own)));
        }
        return writes;
    }

    private static PlannedWrite<?> plan(Change change, Provenance own) {
        if (change instanceof Change.Create<?> create) {
            return planCreate(create, own);
        }
        if (change instanceof Change.Update<?> update) {
            return planUpdate(update, own);
        }
        if (change instanceof Change.Delete<?> delete) {
            return PlannedWrite.delete(delete.key(), delete.seen().version());
        }
        if (change instanceof Change.Check<?> check) {
            return PlannedWrite.check(check.key(), check.seen().version());
        }
        throw new AssertionError("unhandled change: " + change);
    }

    private static <T> PlannedWrite<T> planCreate(Change.Create<T> create, Provenance own) {
        return PlannedWrite.create(create.key(), create.value(), own, CreateMode.PERSISTENT);
    }

    private static <T> PlannedWrite<T> planUpdate(Change.Update<T> update, Provenance own) {
        return PlannedWrite.update(update.seen(), update.next(), own);
    }

    private Optional<PlannedWrite<?>> assignments(NodeId node, Optional<Versioned<Assignments>> seen) {
        Assignments before = seen.map(Versioned::value).orElseGet(() -> Assignments.none(node));
        Assignments after = before.follow(vms.stream()
                .filter(vm -> vm.nodes().contains(node))
                .flatMap(vm -> vm.next().stream())
                .toList());
        for (VmChange vm : vms) {
            after = vm.next().isEmpty() ? after.without(vm.id()) : after;
        }
        if (after.equals(before)) {
            return Optional.empty();
        }
        return Optional.of(
                seen.isPresent()
                        ? PlannedWrite.update(seen.get(), after, provenance)
                        : PlannedWrite.create(RecordKey.assignmentsOf(node), after, provenance, CreateMode.PERSISTENT));
    }

    private CompletableFuture<CommitOutcome> send(List<PlannedWrite<?>> writes) {
        int bytes = writes.stream().mapToInt(write -> write.bytes().length).sum();
        if (bytes > BYTES_MOST) {
            PlannedWrite<?> largest = Collections.max(writes, Comparator.comparingInt(write -> write.bytes().length));
            return refuse(new CommitOutcome.TooLarge("the record '" + largest.key() + "' would have "
                    + largest.bytes().length + " bytes (expected: at most " + BYTES_MOST + ")"));
        }
        AsyncClient client = committer.client();
        if (epoch.isPresent() && client.hasLeftSessionOfEpoch()) {
            return staleEpoch();
        }
        PathLayout layout = committer.layout();
        List<Op> operations = new ArrayList<>();
        epoch.ifPresent(number -> operations.add(Op.check(layout.path(RecordKey.EPOCH), Math.toIntExact(number))));
        writes.forEach(write -> operations.add(write.operation(client, layout)));
        return client.multi(operations)
                .thenCompose(result -> conclude(writes, result))
                .exceptionally(error -> new CommitOutcome.Unknown(Committer.cause(error)));
    }

    private CompletableFuture<CommitOutcome> conclude(List<PlannedWrite<?>> writes, MultiResult result) {
        if (result instanceof MultiResult.Applied) {
            return CompletableFuture.completedFuture(stored(writes));
        }
        if (result instanceof MultiResult.NotSent notSent) {
            return Committer.conflict("not sent: " + notSent.text());
        }
        if (result instanceof MultiResult.Lost lost) {
            return settle(writes, lost);
        }
        if (result instanceof MultiResult.Refused refused) {
            return refused(writes, refused);
        }
        throw new AssertionError("unhandled result: " + result);
    }

    private CommitOutcome stored(List<PlannedWrite<?>> writes) {
        List<Versioned<?>> changed = new ArrayList<>();
        for (PlannedWrite<?> write : writes) {
            write.result().ifPresent(record -> {
                if (record.value() instanceof Assignments assignments) {
                    committer.remember(new Versioned<>(
                            RecordKey.assignmentsOf(assignments.node()),
                            assignments,
                            record.version(),
                            record.created(),
                            record.stored()));
                } else {
                    changed.add(record);
                }
            });
        }
        return new CommitOutcome.Committed(changed);
    }

    private CompletableFuture<CommitOutcome> refused(List<PlannedWrite<?>> writes, MultiResult.Refused refused) {
        int checks = epoch.isPresent() ? 1 : 0;
        if (checks == 1 && refused.index() == 0) {
            return staleEpoch();
        }
        int index = refused.index() - checks;
        if (index < 0 || index >= writes.size()) {
            return conflict("refused: " + refused.code());
        }
        PlannedWrite<?> write = writes.get(index);
        boolean moved =
                refused.code() == Code.BADVERSION || refused.code() == Code.NODEEXISTS || refused.code() == Code.NONODE;
        if (write.key().kind().equals(RecordKind.ASSIGNMENTS) && moved) {
            nodes.forEach(committer::forget);
            return attempts < ATTEMPTS_MAX
                    ? run()
                    : conflict(write.key() + " was changed by others " + attempts + " times in a row");
        }
        return conflict(write.key() + " has changed since it was read (" + refused.code() + ")");
    }

    private CompletableFuture<CommitOutcome> staleEpoch() {
        AsyncClient client = committer.client();
        long atLeast = epoch.orElse(0L) + 1;
        return client.get(committer.layout().path(RecordKey.EPOCH))
                .thenApply(found ->
                        found.map(stored -> (long) stored.stat().getVersion()).orElse(atLeast))
                .exceptionally(error -> atLeast)
                .thenApply(CommitOutcome.StaleEpoch::new);
    }

    private CompletableFuture<CommitOutcome> settle(List<PlannedWrite<?>> writes, MultiResult.Lost lost) {
        nodes.forEach(committer::forget);
        AsyncClient client = committer.client();
        Duration limit = client.sessionTimeout().multipliedBy(2);
        return CommitRecovery.of(client, committer.layout(), writes, provenance.getWriteId(), lost.session(), limit)
                .thenApply(verdict -> switch (verdict) {
                    case STORED -> settled(writes);
                    case NOT_STORED ->
                        new CommitOutcome.Conflict("not stored: its answer was lost (" + lost.code() + ")");
                    case UNKNOWN ->
                        new CommitOutcome.Unknown(
                                "its answer was lost (" + lost.code() + ") and it is unknown whether it was stored");
                });
    }

    private CommitOutcome settled(List<PlannedWrite<?>> writes) {
        CommitOutcome outcome = stored(writes);
        // Others may have written the assignments since.
        nodes.forEach(committer::forget);
        return outcome;
    }
}
