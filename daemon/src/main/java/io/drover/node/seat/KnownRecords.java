package io.drover.node.seat;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Listing;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.StepPages;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.engine.coordinator.CancelOrder;
import io.drover.engine.coordinator.ReplicaOrders;
import io.drover.engine.coordinator.round.Proposal;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeStates;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Operation;
import io.drover.model.operation.StepPage;
import io.drover.model.report.HostAbilities;
import io.drover.model.report.NodeReport;
import io.drover.model.report.ReplicaOrder;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.VmRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The coordinator's cached records, with the versions its writes are based on. Runs on the node's loop. */
final class KnownRecords {
    private final Map<RecordKey<?>, Versioned<?>> records = new HashMap<>();
    private final SortedMap<NodeId, NodeRecord> nodes = new TreeMap<>();
    private VmIndex vms = VmIndex.EMPTY;
    private final SortedMap<OperationId, Operation> operations = new TreeMap<>();
    private final Map<String, LiveNode> live = new HashMap<>();

    /** The copy of the operations that views share; null after a change. */
    private @Nullable SortedMap<OperationId, Operation> sharedOperations;
    /** The error for each record this version cannot read, by path. Their earlier contents no longer count. */
    private final SortedMap<String, String> unreadable = new TreeMap<>();

    /** Replaces all known records of a kind. */
    <T> void replace(RecordKind<T> kind, Listing<T> found) {
        found.unreadable().forEach((name, why) -> putUnreadable(new RecordKey<>(kind, name), why));
        Set<RecordKey<?>> present = new HashSet<>();
        for (Versioned<T> record : found.records()) {
            present.add(record.key());
            putNewer(record);
        }
        List<RecordKey<?>> gone = records.keySet().stream()
                .filter(key -> key.kind().equals(kind) && !present.contains(key))
                .toList();
        gone.forEach(this::remove);
        unreadable
                .keySet()
                .removeIf(path -> path.startsWith(kind.folder() + "/")
                        && !found.unreadable()
                                .containsKey(path.substring(kind.folder().length() + 1)));
    }

    /** Marks a record as present but unreadable. */
    void putUnreadable(RecordKey<?> key, String why) {
        remove(key);
        unreadable.put(key.path(), why);
        if (key.kind().equals(RecordKind.STEPS)) {
            value(StepPages.operationOf(key)).ifPresent(head -> operations.remove(head.id()));
            sharedOperations = null;
        }
    }

    /** Applies the result of reading one record. */
    <T> void put(RecordKey<T> key, Optional<Versioned<T>> found) {
        unreadable.remove(key.path());
        if (found.isPresent()) {
            putNewer(found.get());
        } else {
            remove(key);
        }
    }

    /** Applies a commit. A successful create shows that any cached record with that key had been deleted. */
    void committed(Transaction transaction, CommitOutcome.Committed outcome) {
        transaction.changes().stream()
                .filter(change -> change instanceof Change.Delete<?> || change instanceof Change.Create<?>)
                .forEach(change -> remove(change.key()));
        outcome.written().forEach(this::putNewer);
    }

    /** Keeps the newer version, because a read that began before a commit may arrive after it. */
    private <T> void putNewer(Versioned<T> record) {
        if (find(record.key()).filter(record::isOlderThan).isEmpty()) {
            Optional<T> same = value(record.key()).filter(record.value()::equals);
            // Most reads bring nothing new. The indexes then keep their existing instance.
            records.put(record.key(), same.map(record::withValue).orElse(record));
            if (same.isEmpty()) {
                index(record.key(), record.value(), record.value());
            }
        }
    }

    private void remove(RecordKey<?> key) {
        Versioned<?> gone = records.remove(key);
        if (gone != null) {
            index(key, gone.value(), null);
        }
    }

    /** Indexes a record for views, or removes it if it is gone. */
    private void index(RecordKey<?> key, Object known, @Nullable Object next) {
        sharedOperations = null;
        if (known instanceof LiveNode) {
            live.compute(key.name(), (name, before) -> (LiveNode) next);
        } else if (known instanceof NodeRecord node) {
            nodes.compute(node.id(), (id, before) -> (NodeRecord) next);
        } else if (known instanceof VmRecord vm) {
            vms = next == null ? vms.without(vm.id()) : vms.with(vm);
        } else if (known instanceof Operation operation && next == null) {
            operations.remove(operation.id());
        } else if (known instanceof Operation operation) {
            indexOnceWhole(operation);
        } else if (known instanceof StepPage) {
            value(StepPages.operationOf(key)).ifPresent(this::indexOnceWhole);
        }
    }

    /** An operation and its pages are read separately. Views keep the last complete one until all arrive. */
    private void indexOnceWhole(Operation head) {
        StepPages.join(head, this::value).ifPresent(whole -> operations.put(whole.id(), whole));
    }

    /** Returns a live map of the nodes by name. */
    VmIndex vms() {
        return vms;
    }

    SortedMap<NodeId, NodeRecord> nodes() {
        return nodes;
    }

    /** Returns the moves a node must cancel now. */
    List<CancelOrder> cancellations(NodeId node, Function<NodeId, HostAbilities> hosts) {
        Predicate<NodeId> isGone = source -> Optional.ofNullable(nodes.get(source))
                .filter(NodeStates::isGone)
                .isPresent();
        List<CancelOrder> orders = new ArrayList<>(CancelOrder.forSource(vms, operations, node));
        orders.addAll(CancelOrder.forTarget(vms, node, isGone));
        orders.addAll(CancelOrder.forLostStorage(vms, node, hosts));
        return orders;
    }

    List<ReplicaOrder> replicaOrders(Supplier<ClusterView> view, NodeReport report) {
        return ReplicaOrders.due(view, vms, operations.values(), report);
    }

    /** Builds a view from the records and reports. */
    ClusterView view(long epoch, Instant since, Instant now, Map<NodeId, NodeView.Heard> heard) {
        SortedMap<NodeId, NodeView> views = new TreeMap<>();
        nodes.forEach((id, node) -> views.put(
                id, new NodeView(node, Optional.ofNullable(live.get(id.value())), Optional.ofNullable(heard.get(id)))));

        VoterSet voters = value(RecordKey.VOTERS).orElse(VoterSet.NONE);
        if (sharedOperations == null) {
            sharedOperations = Collections.unmodifiableSortedMap(new TreeMap<>(operations));
        }
        ClusterView view = new ClusterView(
                epoch,
                since,
                now,
                settings(),
                Collections.unmodifiableSortedMap(views),
                vms,
                sharedOperations,
                voters,
                Collections.emptySortedMap());
        // The next view then indexes only the reports that have changed.
        vms = view.vms();
        return view.withUnreadable(unreadable);
    }

    /** Converts a proposal to a transaction. Returns empty if a record it changes is gone or only partly known. */
    Optional<Transaction> transaction(long epoch, Proposal proposal) {
        List<Change> changes = new ArrayList<>();
        for (Proposal.Put put : proposal.puts()) {
            List<Change> more = changes(put);
            if (more.isEmpty()) {
                return Optional.empty();
            }
            changes.addAll(more);
        }
        return Optional.of(new Transaction(Optional.of(epoch), proposal.operation(), changes));
    }

    private List<Change> changes(Proposal.Put put) {
        return switch (put) {
            case Proposal.Put.Op operation -> writeOperation(operation.next());
            case Proposal.Put.ForgetOp forget -> {
                List<Change> changes = deletePages(forget.operation(), 0);
                find(RecordKey.of(forget.operation())).ifPresent(seen -> changes.add(0, new Change.Delete<>(seen)));
                yield changes;
            }
            case Proposal.Put.Vm vm -> List.of(write(RecordKey.of(vm.next().id()), vm.next()));
            case Proposal.Put.Node node ->
                List.of(write(RecordKey.of(node.next().id()), node.next()));
            case Proposal.Put.ForgetVm forget ->
                find(RecordKey.of(forget.vm())).stream()
                        .<Change>map(Change.Delete::new)
                        .toList();
            case Proposal.Put.ForgetNode forget ->
                find(RecordKey.of(forget.node())).stream()
                        .<Change>map(Change.Delete::new)
                        .toList();
            case Proposal.Put.Unchanged same ->
                find(RecordKey.of(same.node())).stream()
                        .<Change>map(Change.Check::new)
                        .toList();
            case Proposal.Put.Voters voters -> List.of(write(RecordKey.VOTERS, voters.next()));
            case Proposal.Put.Settings settings -> List.of(write(RecordKey.CONFIG, settings.next()));
        };
    }

    private List<Change> writeOperation(Operation next) {
        RecordKey<Operation> key = RecordKey.of(next.id());
        if (value(key)
                .filter(head -> StepPages.join(head, this::value).isEmpty())
                .isPresent()) {
            return List.of();
        }
        List<StepPage> pages = StepPages.split(next);
        // The operation's own record is always written: its version guards the pages that are not.
        List<Change> changes = new ArrayList<>(List.of(write(key, StepPages.head(next, pages))));
        for (int number = 0; number < pages.size(); number++) {
            RecordKey<StepPage> page = StepPages.key(next.id(), number);
            if (!value(page).equals(Optional.of(pages.get(number)))) {
                changes.add(write(page, pages.get(number)));
            }
        }
        changes.addAll(deletePages(next.id(), pages.size()));
        return Collections.unmodifiableList(changes);
    }

    private List<Change> deletePages(OperationId operation, int from) {
        List<Change> changes = new ArrayList<>();
        int stored = value(RecordKey.of(operation)).map(Operation::stepPages).orElse(0);
        for (int number = from; number < stored; number++) {
            find(StepPages.key(operation, number)).ifPresent(seen -> changes.add(new Change.Delete<>(seen)));
        }
        return changes;
    }

    private <T> Change write(RecordKey<T> key, T next) {
        return find(key)
                .<Change>map(seen -> new Change.Update<>(seen, next))
                .orElseGet(() -> new Change.Create<>(key, next));
    }

    private ClusterSettings settings() {
        return value(RecordKey.CONFIG).orElse(ClusterSettings.UNSTORED);
    }

    private <T> Optional<T> value(RecordKey<T> key) {
        return find(key).map(Versioned::value);
    }

    @SuppressWarnings("unchecked") // a key's kind fixes the type of its record
    private <T> Optional<Versioned<T>> find(RecordKey<T> key) {
        return Optional.ofNullable((Versioned<T>) records.get(key));
    }
}
