package io.drover.sim.world;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.sim.kernel.Dice;
import io.drover.sim.kernel.Kernel;
import io.drover.sim.world.Ensemble.Changed;
import io.drover.sim.world.Ensemble.Observer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Commits transactions at the simulated ZooKeeper leader and replicates them to the followers. */
public final class WritePipeline {
    private static final long MILLI = 1_000_000L;
    private static final long WRITE_FASTEST = MILLI;
    private static final long WRITE_SLOWEST = 6 * MILLI;
    private static final int FORGET_EVERY = 64;

    /** The outcome of a transaction. */
    sealed interface Result {
        record Applied() implements Result {}

        record Refused(int index) implements Result {}
    }

    /** A transaction in flight. A server received it at {@code receivedAt}, in the kernel's nanoseconds. */
    record Proposal(
            List<Write> writes,
            long receivedAt,
            long writeId,
            long session,
            NodeId writer,
            Optional<Long> epoch,
            int server,
            Consumer<Result> answer) {}

    private final Deque<Proposal> proposals = new ArrayDeque<>();
    private final List<Observer> observers = new ArrayList<>();
    /** Records that only a newer version of Drover can read. */
    private final Set<RecordKey<?>> unreadable = new HashSet<>();

    private boolean isGrouping;
    private long pipeline;
    private long nextWrite = 1;
    private int places;
    private long lastReceivedAt;
    private FaultRates faultRates = FaultRates.FAIR;
    private final Ensemble ensemble;
    private final Kernel kernel;
    private final Dice dice;
    private final Network network;

    WritePipeline(Ensemble ensemble, Kernel kernel, Dice dice, Network network) {
        this.ensemble = ensemble;
        this.kernel = kernel;
        this.dice = dice;
        this.network = network;
    }

    /** Enables group commit, as on good servers. By default, writes are synced one at a time. */
    public void groupsWrites() {
        isGrouping = true;
    }

    /** Adds an observer of all transactions. */
    public void observe(Observer observer) {
        observers.add(observer);
    }

    /**
     * Returns when a server received the latest transaction, in the kernel's nanoseconds. One that a lost leader had logged commits
     * only when the ensemble has a quorum again, which can be any time later.
     */
    public long lastReceivedAt() {
        return lastReceivedAt;
    }

    void faultRates(FaultRates faultRates) {
        this.faultRates = faultRates;
    }

    /** Simulates a newer Drover version rewriting a record in a format that only it, or every version, can read. */
    public void rewrite(RecordKey<?> key, boolean isReadable) {
        Stamp stamp = ensemble.tree.latest(key);
        if (stamp != null && (isReadable ? unreadable.remove(key) : unreadable.add(key))) {
            spread(List.of(new Changed(key, stamp.value(), stamp.value())));
        }
    }

    /** Makes all records readable by every version. */
    public void makeReadable() {
        Set.copyOf(unreadable).forEach(key -> rewrite(key, true));
        unreadable.clear();
    }

    public boolean isUnreadable(RecordKey<?> key) {
        return unreadable.contains(key);
    }

    /** Returns the index of the first write to a record whose current state the writer has not seen, or -1. */
    private int firstUnread(List<Write> writes) {
        for (int i = 0; i < writes.size() && !unreadable.isEmpty(); i++) {
            if (unreadable.contains(writes.get(i).key())) {
                return i;
            }
        }
        return -1;
    }

    /** Commits the first few of the previous leader's unfinished transactions and drops the rest. */
    void settleUnfinished() {
        pipeline = kernel.now();
        int done = proposals.isEmpty() ? 0 : dice.below(proposals.size() + 1);
        List<Proposal> unfinished = List.copyOf(proposals);
        proposals.clear();
        unfinished.subList(0, done).forEach(proposal -> applyNow(proposal));
    }

    /** Drops the unfinished transactions, and takes over another ensemble's counters. */
    void restore(WritePipeline numbering) {
        proposals.clear();
        nextWrite = numbering.nextWrite;
        places = numbering.places;
    }

    long nextWriteId() {
        return nextWrite++;
    }

    /** Numbers election places in creation order, not request order. */
    private List<Write> numbered(List<Write> writes) {
        return writes.stream()
                .map(write -> write.key().equals(Place.NEXT) ? write.of(Place.numbered(places++)) : write)
                .toList();
    }

    /** Takes a client's transaction at a server. The answer is sent once that server has applied it. */
    void propose(int server, int connection, Proposal proposal) {

        if (ensemble.leader < 0
                || !ensemble.servers.get(server).isServing
                || !ensemble.sessions().isCurrent(proposal.session(), connection)) {
            return;
        }
        if (!ensemble.isReached(ensemble.leader, server)) {
            // Retry until the link is restored, as long as the server follows the same leader.
            int mine = ensemble.leadership;
            kernel.after(Ensemble.POLL_EVERY, () -> {
                if (mine == ensemble.leadership) {
                    propose(server, connection, proposal);
                }
            });
            return;
        }
        ensemble.sessions().touch(server, proposal.session());
        proposals.add(proposal);
        int mine = ensemble.leadership;
        long takes = dice.between(WRITE_FASTEST, WRITE_SLOWEST);
        pipeline = isGrouping ? Math.max(pipeline, kernel.now() + takes) : Math.max(pipeline, kernel.now()) + takes;
        kernel.after(pipeline - kernel.now(), () -> finish(proposal, mine));
    }

    private void finish(Proposal proposal, int ofLeadership) {
        if (ofLeadership != ensemble.leadership || ensemble.leader < 0 || !ensemble.reachesMajority(ensemble.leader)) {
            // The proposal stays pending until a new leader settles it or this one regains its majority.
            if (ofLeadership == ensemble.leadership && ensemble.leader >= 0) {
                kernel.after(Ensemble.POLL_EVERY, () -> finish(proposal, ofLeadership));
            }
            return;
        }
        if (proposals.remove(proposal)) {
            Result result = applyNow(proposal);
            answer(proposal, result);
        }
    }

    private void answer(Proposal proposal, Result result) {
        StoreServer server = ensemble.servers.get(proposal.server());
        if (server.isServing) {
            server.unanswered.add(new StoreServer.Unanswered(ensemble.tree.zxid(), proposal, result));
            server.reach(server.applied);
        }
    }

    private Result applyNow(Proposal proposal) {
        int misfit = ensemble.tree.firstMisfit(proposal.writes());
        misfit = misfit < 0 ? firstUnread(proposal.writes()) : misfit;
        if (misfit >= 0) {
            return new Result.Refused(misfit);
        }
        if (proposal.session() != 0 && !ensemble.sessions().isOpen(proposal.session()) && makesEphemerals(proposal)) {
            return new Result.Refused(0);
        }
        store(proposal);
        return new Result.Applied();
    }

    private static boolean makesEphemerals(Proposal proposal) {
        return proposal.writes().stream().anyMatch(write -> write.owner() != 0);
    }

    void store(Proposal proposal) {
        List<Changed> changed = new ArrayList<>();
        List<Write> writes = numbered(proposal.writes());
        for (Write write : writes) {
            if (write.act() != Write.Act.CHECK) {
                Stamp before = ensemble.tree.latest(write.key());
                Object after = write.value() instanceof StoreWrites.Follow ? null : write.value();
                changed.add(new Changed(write.key(), before == null ? null : before.value(), after));
            }
        }
        ensemble.tree.apply(writes, proposal.writeId());
        spread(changed);
        lastReceivedAt = proposal.receivedAt();
        observers.forEach(observer -> observer.committed(proposal.writer(), proposal.epoch(), changed));
        if (ensemble.tree.zxid() % FORGET_EVERY == 0) {
            ensemble.tree.forgetBefore(ensemble.servers.stream()
                    .mapToLong(server -> server.applied)
                    .min()
                    .orElse(0));
        }
    }

    private void spread(List<Changed> changed) {
        long zxid = ensemble.tree.zxid();
        for (int i = 0; i < ensemble.servers.size(); i++) {
            StoreServer server = ensemble.servers.get(i);
            int number = i;
            if (i == ensemble.leader) {
                server.reach(zxid);
                kernel.after(0, () -> hint(number, changed));
            } else if (ensemble.leader >= 0 && ensemble.isReached(ensemble.leader, i)) {
                long lag = network.latency(
                        ensemble.servers.get(ensemble.leader).host.number(), server.host.number());
                if (dice.chance(faultRates.lag())) {
                    lag += dice.between(0, faultRates.lagNanos());
                    for (StoreClient client : ensemble.clients) {
                        client.noteLag(number, lag);
                    }
                }
                // A server applies transactions in order.
                server.busyUntil = Math.max(server.busyUntil, kernel.now() + lag);
                kernel.after(server.busyUntil - kernel.now(), () -> {
                    if (!server.isServing) {
                        server.hasMissed = true;
                    } else if (server.hasMissed) {
                        ensemble.catchUp(number, zxid);
                        // Watches must also fire for what it has missed after this transaction.
                        server.hasMissed = server.lastMissed > zxid;
                    } else {
                        server.reach(zxid);
                        hint(number, changed);
                    }
                });
            } else {
                server.hasMissed = true;
                server.lastMissed = zxid;
            }
        }
    }

    private void hint(int server, List<Changed> changed) {
        for (StoreClient client : ensemble.clients) {
            client.watches.changed(server, changed);
        }
    }

    boolean isIdle() {
        return proposals.isEmpty();
    }
}
