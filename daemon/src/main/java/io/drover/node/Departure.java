package io.drover.node;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.FencingState;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.NodeRecord;
import io.drover.node.lease.PlannedAbsence;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * How an agent that is stopped in order leaves the cluster, so that nobody takes it for dead. It puts on record when the next
 * one is expected, and stays until the others can do without its vote. If nothing is left on its host by then, that is put on
 * record too. On the node's loop.
 */
final class Departure {
    /** Two changes of the voters, and the lease that has to pass between them. */
    private static final Duration VOTE_LIMIT = Duration.ofSeconds(20);

    private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

    /** A record that has not been written by then is not. */
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(1);

    /** The coordinator may write the record at the same time. */
    private static final int TRIES = 3;

    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final InstantSource time;
    private final BooleanSupplier isVoteNeeded;

    /**
     * Of a node that takes part.
     *
     * @param time that of most voters: others go by what is written
     * @param isVoteNeeded whether the voters that live would be no majority without this one
     */
    Departure(NodeId self, Loop loop, RecordStore store, InstantSource time, BooleanSupplier isVoteNeeded) {
        this.time = time;
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.isVoteNeeded = isVoteNeeded;
    }

    /**
     * Says that the agent is stopped, and that another one will come. Ends once that is on record, or cannot be.
     *
     * @param incarnation as which it leaves
     */
    CompletionStage<Boolean> announce(long incarnation) {
        return write(incarnation, node -> node.stopping(time.instant().plus(PlannedAbsence.ABSENCE)));
    }

    /** Ends once the others can do without this node's vote, or have had the time to see to that. */
    CompletionStage<Void> awaitOthers() {
        CompletableFuture<Void> ready = new CompletableFuture<>();
        awaitOthers(loop.instant().plus(VOTE_LIMIT), ready);
        return ready;
    }

    private void awaitOthers(Instant limit, CompletableFuture<Void> ready) {
        if (isVoteNeeded.getAsBoolean() && loop.instant().isBefore(limit)) {
            loop.after(LOOK_AGAIN, () -> awaitOthers(limit, ready));
        } else {
            ready.complete(null);
        }
    }

    /** Whether other nodes take part that are not leaving as well; not if nobody can say. */
    CompletionStage<Boolean> othersStay() {
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        loop.when(
                store.list(RecordKind.NODES),
                (found, failure) -> known.complete(
                        failure == null && found.stream().map(Versioned::value).anyMatch(this::stays)));
        loop.after(WRITE_LIMIT, () -> known.complete(false));
        return known;
    }

    private boolean stays(NodeRecord node) {
        return !node.id().equals(self)
                && node.incarnation() > 0
                && node.fencing() == FencingState.CLEAR
                && node.mode() != NodeMode.LEAVING
                && !node.isExpectedBack(time.instant());
    }

    /**
     * Writes down that the node has left, if it is being fenced by nobody and the cluster counts on it for no VM.
     *
     * @param incarnation as which it leaves
     * @return whether that is on record
     */
    CompletionStage<Boolean> leave(long incarnation) {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        loop.when(store.read(RecordKey.assignmentsOf(self)), (vms, failure) -> {
            boolean owesNothing = failure == null
                    && vms.filter(found -> !found.value().byVm().isEmpty()).isEmpty();
            if (owesNothing) {
                // A VM that is given to the node meanwhile has not begun here: the coordinator gives it to another one.
                write(incarnation, node -> node.withFencing(FencingState.LEFT, ""))
                        .thenAccept(written::complete);
            } else {
                written.complete(false);
            }
        });
        return written;
    }

    private CompletionStage<Boolean> write(long incarnation, UnaryOperator<NodeRecord> change) {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        write(incarnation, change, TRIES, written);
        loop.after(WRITE_LIMIT, () -> written.complete(false));
        return written;
    }

    private void write(
            long incarnation, UnaryOperator<NodeRecord> change, int tries, CompletableFuture<Boolean> written) {
        loop.when(store.read(RecordKey.of(self)), (found, failure) -> {
            Optional<Versioned<NodeRecord>> own = failure == null ? found : Optional.empty();
            Optional<Versioned<NodeRecord>> seen = own.filter(node ->
                    node.value().incarnation() == incarnation && node.value().fencing() == FencingState.CLEAR);
            if (seen.isEmpty() || tries == 0 || written.isDone()) {
                written.complete(false);
                return;
            }
            NodeRecord next = change.apply(seen.get().value());
            loop.when(store.commit(Transaction.ofAgent(new Change.Update<>(seen.get(), next))), (outcome, lost) -> {
                if (outcome instanceof CommitOutcome.Committed) {
                    written.complete(true);
                } else {
                    write(incarnation, change, tries - 1, written);
                }
            });
        });
    }
}
