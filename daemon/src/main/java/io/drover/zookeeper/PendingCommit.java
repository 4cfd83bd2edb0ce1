package io.drover.zookeeper;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.model.NodeId;
import io.drover.platform.polling.MonotonicClock;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * A transaction waiting to be committed.
 *
 * @param vm its change to a VM, if any
 * @param enteredNanos when it was submitted, by {@link MonotonicClock#nanos}
 * @param outcome completes once the outcome is known; never fails
 */
record PendingCommit(
        Transaction transaction, Optional<VmChange> vm, long enteredNanos, CompletableFuture<CommitOutcome> outcome) {
    static PendingCommit of(Transaction transaction, long nowNanos) {
        return new PendingCommit(transaction, VmChange.in(transaction), nowNanos, new CompletableFuture<>());
    }

    /** Returns the nodes whose assignments are affected. */
    Set<NodeId> nodes() {
        return vm.map(VmChange::nodes).orElse(Set.of());
    }

    /** Returns whether the two can be batched. A host failure produces many such commits at once. */
    boolean fitsTogetherWith(PendingCommit other) {
        return isOfOneVm() && other.isOfOneVm() && transaction.epoch().equals(other.transaction.epoch());
    }

    /** Returns whether this is a coordinator transaction that changes only a VM. */
    private boolean isOfOneVm() {
        return transaction.epoch().isPresent()
                && vm.isPresent()
                && transaction.changes().stream()
                        .allMatch(change -> change.key().equals(vm.get().key()) || change instanceof Change.Check<?>);
    }

    /** Completes with the batch's outcome, keeping only the records that this transaction wrote. */
    void end(CommitOutcome ofAll) {
        if (ofAll instanceof CommitOutcome.Committed committed) {
            Set<RecordKey<?>> own =
                    transaction.changes().stream().map(Change::key).collect(Collectors.toSet());
            outcome.complete(new CommitOutcome.Committed(committed.written().stream()
                    .filter(record -> own.contains(record.key()))
                    .toList()));
        } else {
            outcome.complete(ofAll);
        }
    }
}
