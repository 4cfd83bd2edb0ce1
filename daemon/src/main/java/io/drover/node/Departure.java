package io.drover.node;

import io.drover.coordination.Change;
import io.drover.coordination.CommitOutcome;
import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.coordination.RecordStore;
import io.drover.coordination.Transaction;
import io.drover.coordination.Versioned;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.VmId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeMode;
import io.drover.model.node.NodeRecord;
import io.drover.node.lease.LeaseKeeper;
import io.drover.node.lease.PlannedAbsence;
import io.drover.node.port.Loop;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Takes a cleanly stopping agent out of the cluster so that it is not presumed dead. The agent records when its
 * successor is due and stays until its vote is no longer needed. If its host is empty by then, it records that too.
 * Runs on the node's loop.
 */
final class Departure {
    /** Allows for an election and several voter changes, with the lease that must pass after each. */
    private static final int VOTE_LEASES = 5;

    private static final Duration VOTE_LEAST = Duration.ofSeconds(20);

    /** Leaves the next agent time to start within the announced absence. */
    static final Duration VOTE_MOST = Duration.ofSeconds(45);

    /** How long a stopping agent waits for the long promise: while its lease lasts, within these bounds. */
    private static final Duration PROMISE_WAIT_LEAST = Duration.ofSeconds(1);

    private static final Duration PROMISE_WAIT_MOST = Duration.ofSeconds(10);

    private static final Duration POLL_EVERY = Duration.ofMillis(100);

    /** How long to wait for a write before giving up. */
    private static final Duration WRITE_LIMIT = Duration.ofSeconds(1);

    /** The coordinator may write the record at the same time. */
    private static final int TRIES = 3;

    private final NodeId self;
    private final Loop loop;
    private final RecordStore store;
    private final InstantSource time;
    private final Predicate<Set<NodeId>> isVoteNeeded;

    /**
     * Creates the departure for a member node.
     *
     * @param time the time of most voters, because other nodes use the recorded value
     * @param isVoteNeeded whether the live voters would lose their majority without this one and some others
     */
    Departure(NodeId self, Loop loop, RecordStore store, InstantSource time, Predicate<Set<NodeId>> isVoteNeeded) {
        this.time = time;
        this.self = self;
        this.loop = loop;
        this.store = store;
        this.isVoteNeeded = isVoteNeeded;
    }

    /**
     * Announces the stop, and sees to it that the guests run on until the next agent starts.
     *
     * @param incarnation the departing incarnation
     * @param stoodDown completes when the agent changes no more guests
     * @param isEmpty whether the host is known to have no guest in memory
     * @return the other nodes that stop too
     */
    CompletionStage<Set<NodeId>> prepare(
            LeaseKeeper lease, long incarnation, CompletionStage<Void> stoodDown, BooleanSupplier isEmpty) {
        // Agents that stop at the same time stay, and keep ZooKeeper up, until this one has its promises.
        CompletionStage<Void> promised = stoodDown.thenCompose(_ -> {
            if (!isEmpty.getAsBoolean()) {
                return guestsGoOn(lease);
            }
            // A long promise to a node that has left would keep the voters from changing until it has expired.
            lease.setLeavingEmpty(true);
            return CompletableFuture.completedStage(null);
        });
        return announce(incarnation)
                .thenCompose(isRecorded -> {
                    // Otherwise only the watchdog process's renewals keep the coordinator from fencing this node.
                    if (isRecorded) {
                        lease.needsNoStandIn();
                    }
                    return promised;
                })
                .thenCompose(_ -> othersLeaving());
    }

    /** Asks for promises that cover the agent's absence. Completes when they arrive or on timeout. */
    private CompletionStage<Void> guestsGoOn(LeaseKeeper lease) {
        CompletableFuture<Void> promised = new CompletableFuture<>();
        loop.when(lease.goAway(), (done, failure) -> promised.complete(null));
        // The agent may be stopped during a blip of the network.
        Duration left = TimeOrder.shorter(lease.left().orElse(Duration.ZERO), PROMISE_WAIT_MOST);
        loop.after(TimeOrder.longer(left, PROMISE_WAIT_LEAST), () -> promised.complete(null));
        return promised;
    }

    /**
     * Announces that the agent is stopping and another will follow. Completes when the write succeeds or fails.
     *
     * @param incarnation the departing incarnation
     */
    CompletionStage<Boolean> announce(long incarnation) {
        return write(incarnation, node -> node.stopping(time.instant().plus(PlannedAbsence.ABSENCE)));
    }

    /**
     * Returns the other nodes whose agents have announced that they stop; none if that is unknown. Of two agents that ask
     * this after their own announcements, at least one learns of the other.
     */
    private CompletionStage<Set<NodeId>> othersLeaving() {
        CompletableFuture<Set<NodeId>> known = new CompletableFuture<>();
        loop.when(
                store.list(RecordKind.NODES),
                (found, failure) -> known.complete(
                        failure != null
                                ? Set.of()
                                : found.stream()
                                        .map(Versioned::value)
                                        .filter(node -> !node.id().equals(self) && node.isExpectedBack(time.instant()))
                                        .map(NodeRecord::id)
                                        .collect(Collectors.toSet())));
        loop.after(WRITE_LIMIT, () -> known.complete(Set.of()));
        return known;
    }

    /** Completes once this node's vote is no longer needed or the time limit has passed. */
    CompletionStage<Void> awaitOthers(Duration lease, Set<NodeId> leaving) {
        Duration limit = TimeOrder.shorter(VOTE_MOST, TimeOrder.longer(VOTE_LEAST, lease.multipliedBy(VOTE_LEASES)));
        CompletableFuture<Void> ready = new CompletableFuture<>();
        awaitOthers(loop.instant().plus(limit), leaving, ready);
        if (!ready.isDone()) {
            endIfAllIsOff(ready);
        }
        return ready;
    }

    /** In a stopped cluster nobody needs a lease, and the hosts may be running on batteries. */
    private void endIfAllIsOff(CompletableFuture<Void> ready) {
        loop.when(store.list(RecordKind.NODES), (nodes, failure) -> {
            if (failure == null
                    && isStopped(nodes.stream().map(Versioned::value).toList())) {
                loop.when(store.list(RecordKind.ASSIGNMENTS), (lists, unread) -> {
                    if (unread == null
                            && lists.stream().allMatch(vms -> vms.value().byVm().isEmpty())) {
                        ready.complete(null);
                    }
                });
            }
        });
    }

    private static boolean isStopped(List<NodeRecord> nodes) {
        return nodes.stream().anyMatch(node -> node.mode() == NodeMode.LEAVING)
                && nodes.stream().allMatch(node -> node.witness() || node.mode() != NodeMode.ACTIVE);
    }

    private void awaitOthers(Instant limit, Set<NodeId> leaving, CompletableFuture<Void> ready) {
        if (isVoteNeeded.test(leaving) && loop.instant().isBefore(limit)) {
            loop.after(POLL_EVERY, () -> awaitOthers(limit, leaving, ready));
        } else {
            ready.complete(null);
        }
    }

    /** Returns whether any other member is staying; false if unknown. */
    CompletionStage<Boolean> othersStay() {
        return othersStay(WRITE_LIMIT);
    }

    /** Tries to read the answer for this long. */
    CompletionStage<Boolean> othersStay(Duration limit) {
        CompletableFuture<Boolean> known = new CompletableFuture<>();
        readWhetherOthersStay(known);
        loop.after(limit, () -> known.complete(false));
        return known;
    }

    private void readWhetherOthersStay(CompletableFuture<Boolean> known) {
        loop.when(store.list(RecordKind.NODES), (found, failure) -> {
            if (failure == null) {
                known.complete(found.stream().map(Versioned::value).anyMatch(this::stays));
            } else if (!known.isDone()) {
                loop.after(POLL_EVERY, () -> readWhetherOthersStay(known));
            }
        });
    }

    private boolean stays(NodeRecord node) {
        return !node.id().equals(self)
                && node.incarnation() > 0
                && node.fencing() == FencingState.CLEAR
                && node.mode() != NodeMode.LEAVING
                && !node.isExpectedBack(time.instant());
    }

    /**
     * Records that the node has left, unless it is being fenced or has other VMs assigned than these.
     *
     * @param incarnation the departing incarnation
     * @param staying the VMs that go down with the host, and that no lease covers
     * @return whether this was recorded
     */
    CompletionStage<Boolean> leave(long incarnation, Set<VmId> staying) {
        CompletableFuture<Boolean> written = new CompletableFuture<>();
        loop.when(store.read(RecordKey.assignmentsOf(self)), (vms, failure) -> {
            boolean owesNothing = failure == null
                    && vms.filter(found ->
                                    !staying.containsAll(found.value().byVm().keySet()))
                            .isEmpty();
            if (owesNothing) {
                // A VM assigned in the meantime has not started here; the coordinator reassigns it.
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
