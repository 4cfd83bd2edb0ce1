package io.drover.sim.bench;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.operation.Operation;
import io.drover.sim.world.Ensemble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Repeats the transactions of a simulated cluster in a real store, one by one. Used by one thread. */
final class Replay implements Ensemble.Observer {
    /** The store derives assignments from the VMs' records. Sessions and epochs belong to real agents. */
    private static final List<RecordKind<?>> KINDS =
            List.of(RecordKind.NODES, RecordKind.VMS, RecordKind.OPERATIONS, RecordKind.STEPS);

    private final RecordStore store;
    private final Map<RecordKey<?>, Versioned<?>> stored = new HashMap<>();
    private final Sample operationBytes = new Sample();

    /** Copies the nodes and VMs that the simulated cluster has now, and follows it from then on. */
    Replay(Ensemble simulated, RecordStore store) {
        this.store = store;
        simulated.truth(RecordKind.NODES).forEach(node -> commit(List.of(change(RecordKey.of(node.id()), node))));
        simulated.truth(RecordKind.VMS).forEach(vm -> commit(List.of(change(RecordKey.of(vm.id()), vm))));
        simulated.writes().observe(this);
    }

    /** Returns the bytes of each transaction that wrote an operation. */
    Sample operationBytes() {
        return operationBytes;
    }

    @Override
    public void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        List<Change> changes = changed.stream()
                .filter(each -> KINDS.contains(each.key().kind()))
                .map(each -> change(each.key(), each.after()))
                .toList();
        if (!changes.isEmpty()) {
            commit(changes);
        }
    }

    private void commit(List<Change> changes) {
        CommitOutcome outcome = store.commit(Transaction.ofAgent(changes.toArray(Change[]::new)))
                .toCompletableFuture()
                .join();
        if (!(outcome instanceof CommitOutcome.Committed committed)) {
            throw new IllegalStateException(
                    "ZooKeeper did not store " + changes.get(0).key() + ": " + outcome);
        }
        committed.written().forEach(record -> stored.put(record.key(), record));
        if (committed.written().stream().anyMatch(record -> record.value() instanceof Operation)) {
            operationBytes.add(committed.written().stream()
                    .mapToInt(record -> record.stored().length)
                    .sum());
        }
    }

    @SuppressWarnings("unchecked") // A key's kind fixes the type of its record.
    private <T> Change change(RecordKey<T> key, @Nullable Object next) {
        Versioned<T> seen = (Versioned<T>) stored.remove(key);
        if (next == null) {
            return new Change.Delete<>(Objects.requireNonNull(seen));
        }
        return seen == null ? new Change.Create<>(key, (T) next) : new Change.Update<>(seen, (T) next);
    }
}
