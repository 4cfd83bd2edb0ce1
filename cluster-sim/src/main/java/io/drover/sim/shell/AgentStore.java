package io.drover.sim.shell;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.Coordination;
import io.drover.coordination.Election;
import io.drover.coordination.Listing;
import io.drover.coordination.Membership;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.VmId;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Machine;
import io.drover.sim.world.StoreClient;
import io.drover.sim.world.StoreConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** An agent's connection to the coordination service. A coordinator can be frozen just before it writes. */
final class AgentStore implements Coordination, RecordStore {
    private static final int ANY_VERSION = -1;

    private final StoreConnection connection;
    private final Machine machine;
    private final Defects defects;
    private final AgentGuests guests;
    private final Misreadings misreadings;
    private final Kernel kernel;
    private final Map<VmId, Long> stopsRead = new HashMap<>();

    AgentStore(SimCluster cluster, Machine machine, AgentGuests guests) {
        this.connection = new StoreConnection(cluster.world(), machine);
        this.machine = machine;
        this.kernel = cluster.world().kernel();
        this.defects = cluster.defects();
        this.guests = guests;
        if (defects.has(Defect.REMOVED_NODE_BEGINS_AT_ONE)) {
            client().forgetChanges();
        }
        this.misreadings = new Misreadings(cluster);
    }

    StoreClient client() {
        return connection.client();
    }

    @Override
    public RecordStore records() {
        return this;
    }

    @Override
    public Election election() {
        return connection.election();
    }

    @Override
    public Membership membership() {
        return connection.membership();
    }

    @Override
    public void onConnection(Consumer<Connection> listener) {
        connection.onConnection(listener);
    }

    @Override
    public void close() {
        connection.close();
    }

    @Override
    public <T> CompletionStage<Optional<Versioned<T>>> read(RecordKey<T> key) {
        return misreadings.absentIfUnreadable(client().read(key)).thenApply(found -> {
            if (found.isPresent()
                    && found.get().value() instanceof VmRecord vm
                    && vm.stopRequest().isPresent()) {
                stopsRead.put(vm.id(), kernel.now());
            }
            return found.map(misreadings::record);
        });
    }

    Optional<Long> stopReadAt(VmId vm) {
        return Optional.ofNullable(stopsRead.get(vm));
    }

    @Override
    public <T> CompletionStage<List<Versioned<T>>> list(RecordKind<T> kind) {
        return survey(kind).thenApply(Listing::records);
    }

    @Override
    public <T> CompletionStage<Listing<T>> survey(RecordKind<T> kind) {
        return client().survey(kind).thenApply(misreadings::records);
    }

    @Override
    public Watch watch(RecordKey<?> key, Runnable hint) {
        return client().watch(key, hint);
    }

    @Override
    public Watch watchAll(Consumer<RecordKey<?>> hint, Runnable everything) {
        return client().watchAll(hint, everything);
    }

    @Override
    public CompletionStage<CommitOutcome> commit(Transaction transaction) {
        return transaction.epoch().isPresent() ? commitOfCoordinator(transaction) : commitOfAgent(transaction);
    }

    private CompletionStage<CommitOutcome> commitOfCoordinator(Transaction transaction) {
        List<Change> changes = transaction.changes().stream()
                .map(misreadings::decided)
                .map(change -> defects.has(Defect.NO_VERSION_CHECK_BY_COORDINATOR) ? unchecked(change) : change)
                .toList();
        Optional<Long> checked = defects.has(Defect.NO_EPOCH_CHECK) ? Optional.empty() : transaction.epoch();
        Transaction sent = new Transaction(checked, transaction.operation(), changes);
        CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();
        machine.write(() -> {
            var _ = client().commit(sent, transaction.epoch())
                    .thenAccept(found -> outcome.complete(believed(sent, found)));
        });
        return outcome;
    }

    private static Change unchecked(Change change) {
        return change instanceof Change.Update<?> update ? uncheckedUpdate(update) : change;
    }

    private static <T> Change uncheckedUpdate(Change.Update<T> update) {
        return new Change.Update<>(
                new Versioned<>(update.key(), update.seen().value(), ANY_VERSION, new byte[0]), update.next());
    }

    private CompletionStage<CommitOutcome> commitOfAgent(Transaction transaction) {
        Transaction sent = new Transaction(
                transaction.epoch(),
                transaction.operation(),
                transaction.changes().stream().map(this::sabotaged).toList());
        CompletionStage<CommitOutcome> outcome = client().commit(sent);
        Optional<VmRecord> next = sent.changes().stream()
                .filter(change -> change instanceof Change.Update<?> update && update.next() instanceof VmRecord)
                .map(change -> (VmRecord) ((Change.Update<?>) change).next())
                .findFirst();
        boolean isClaim = next.filter(vm -> vm.phase() instanceof Phase.Placed).isPresent();
        if (isClaim && defects.has(Defect.START_BEFORE_CLAIM)) {
            return CompletableFuture.completedStage(StoreClient.asIfStored(sent));
        }
        if (isClaim && defects.has(Defect.TAKE_BACK_BEFORE_COMMIT)) {
            guests.resumeNow(next.orElseThrow().id());
        }
        return outcome.thenApply(found -> believed(sent, found));
    }

    private CommitOutcome believed(Transaction sent, CommitOutcome outcome) {
        return isUnheard(outcome) && defects.has(Defect.LOST_ANSWER_IS_STORED) ? StoreClient.asIfStored(sent) : outcome;
    }

    private static boolean isUnheard(CommitOutcome outcome) {
        return outcome instanceof CommitOutcome.Unknown
                || (outcome instanceof CommitOutcome.Conflict conflict
                        && conflict.text().contains("lost"));
    }

    private Change sabotaged(Change change) {
        Change said = change instanceof Change.Update<?> update
                        && update.seen().value() instanceof VmRecord
                        && update.next() instanceof VmRecord next
                        && defects.has(Defect.LOST_IS_SAID_TO_HAVE_FAILED)
                ? new Change.Update<>(vm(update.seen()), notLost(next))
                : change;
        return defects.has(Defect.NO_VERSION_CHECK_BY_AGENT) ? unchecked(said) : said;
    }

    @SuppressWarnings("unchecked") // the caller has checked the type
    private static Versioned<VmRecord> vm(Versioned<?> record) {
        return (Versioned<VmRecord>) record;
    }

    private static VmRecord notLost(VmRecord next) {
        Optional<MigrationResult> lost =
                next.lastMigration().filter(last -> last.outcome() == MigrationResult.Outcome.LOST);
        return lost.isEmpty() || !(next.phase() instanceof Phase.Migrating migrating)
                ? next
                : next.withLastMigration(MigrationResult.notMoved(
                        migrating,
                        MigrationResult.Outcome.FAILED,
                        lost.get().reason(),
                        lost.get().remedy(),
                        lost.get().retryable()));
    }
}
