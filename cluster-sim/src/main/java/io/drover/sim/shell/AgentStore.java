package io.drover.sim.shell;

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
    private final StoreConnection connection;
    private final Machine machine;
    private final Kernel kernel;
    private final Map<VmId, Long> stopsRead = new HashMap<>();

    AgentStore(SimCluster cluster, Machine machine) {
        this.connection = new StoreConnection(cluster.world(), machine);
        this.machine = machine;
        this.kernel = cluster.world().kernel();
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
        return client().read(key).thenApply(found -> {
            if (found.isPresent()
                    && found.get().value() instanceof VmRecord vm
                    && vm.stopRequest().isPresent()) {
                stopsRead.put(vm.id(), kernel.now());
            }
            return found;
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
        return client().survey(kind);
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
        return transaction.epoch().isPresent() ? commitOfCoordinator(transaction) : client().commit(transaction);
    }

    private CompletionStage<CommitOutcome> commitOfCoordinator(Transaction transaction) {
        CompletableFuture<CommitOutcome> outcome = new CompletableFuture<>();
        machine.write(() -> {
            var _ = client().commit(transaction).thenAccept(outcome::complete);
        });
        return outcome;
    }
}
