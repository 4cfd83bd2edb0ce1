package io.drover.node.lease;

import io.drover.coordination.Epoch;
import io.drover.engine.lease.LeaseVoter;
import io.drover.engine.lease.LongPromise;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;
import io.drover.model.RenewalSeen;
import io.drover.model.TimeOrder;
import io.drover.model.VoterSet;
import io.drover.node.port.Disk;
import io.drover.node.port.VoterCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * This node as a voter. Safe for any thread. A renewal never waits for the disk: it changes nothing that is kept there.
 * What rests on the disk is answered once it is there; if it cannot be written, nothing is answered.
 */
public final class LocalVoter {
    /** No node is promised more beyond the usual length. */
    public static final Duration LONGER_MOST = Duration.ofMinutes(1);

    private final LongSupplier nanoTime;
    private final Disk disk;

    /** Guarded by this, as all that is not final. */
    private final LeaseVoter voter;

    private final List<CompletableFuture<Void>> unwritten = new ArrayList<>();
    private boolean isWriting;

    /** What it promises for has to be on the disk before the first promise. */
    private boolean isOpen;

    /** What promises that may still live were made for at the most. */
    private Duration longest;

    /** Since when nothing longer than now is promised. */
    private long longestSince;

    /** What a process of this voter before this one may have promised for, if nothing of that was on its disk. */
    private Duration before = Duration.ZERO;

    private final long startedAt;

    /** By node: when it was promised more than the usual length last. A process before this one may have done so until its end. */
    private final Map<NodeId, Long> longerAt = new HashMap<>();

    /**
     * Whether it is open for how long a process of this voter before this one may have promised: nothing was on its disk. It
     * may be new, or have lost it.
     */
    private boolean isBlank;

    /** Requests since the start that got a promise, and that got none. */
    private long granted;

    private long refused;

    /** Of the coordinator that the records name; 0 while that is not known. */
    private long epoch;

    private Instant recordsSince = Instant.EPOCH;

    /** What is known to be on the disk. */
    private volatile Disk.VoterRecord written;

    /**
     * A voter that has just started. For one lease from now on it counts every node as promised. It promises nothing before
     * {@link #open}.
     *
     * @param terms by which it promises until it learns of others
     * @param kept what is on its disk
     * @param nanoTime a monotonic clock, nanoseconds
     */
    public LocalVoter(NodeId self, LeaseTerms terms, Disk.VoterRecord kept, Disk disk, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.disk = disk;
        this.written = kept;
        Duration now = terms.duration();
        this.longest = kept.longestPromise().compareTo(now) > 0 ? kept.longestPromise() : now;
        this.longestSince = nanoTime.getAsLong();
        this.startedAt = longestSince;
        this.voter = new LeaseVoter(self, terms, kept.memory(), longest, longestSince);
        kept.memory().longer().keySet().forEach(node -> longerAt.put(node, longestSince));
        this.isBlank = kept.longestPromise().isZero();
    }

    /** The node has joined for the first time there is: it has promised nothing before this process. */
    public synchronized void isNew() {
        inherits(voter.length());
    }

    /** No voter has promised for longer than this of late, beside what some nodes need more. */
    public synchronized void longestLeaseIs(Duration length) {
        voter.usuallyPromised(length);
        if (isBlank) {
            inherits(length.plus(LONGER_MOST));
        }
    }

    private void inherits(Duration length) {
        isBlank = false;
        before = length;
        voter.inherits(length);
        var unused = keep();
    }

    /** Begins to vote; the stage fails if the disk cannot be written. */
    public CompletionStage<Void> open() {
        return keep().thenRun(() -> {
            synchronized (this) {
                isOpen = true;
            }
        });
    }

    /** A node asks for a promise. */
    public synchronized Renewal renew(VoterCalls.Request asked) {
        Renewal answer = renew(asked.node(), asked.incarnation(), asked.votersVersion(), asked.least());
        if (asked.isEarlierOver()) {
            voter.earlierEnd(asked.node(), asked.incarnation());
            asked.longest().ifPresent(longest -> voter.heldAtMost(asked.node(), asked.incarnation(), longest));
        }
        return answer;
    }

    /**
     * The same, from a node that may still count on what it was promised before.
     *
     * @param wanted how long it should be at least; zero: as long as usual. It is so long once this voter has on its disk
     *     that it promises for so long
     */
    public synchronized Renewal renew(NodeId node, long incarnation, long votersVersion, Duration wanted) {
        Duration least = wanted.compareTo(voter.length()) > 0 ? extended(node, incarnation, wanted) : Duration.ZERO;
        LeaseVoter.Answer answer = isOpen
                ? voter.renew(node, incarnation, votersVersion, least, nanoTime.getAsLong())
                : new LeaseVoter.Answer.NotVoting("it has just started");
        if (answer instanceof LeaseVoter.Answer.Granted) {
            granted++;
        } else {
            refused++;
        }
        return new Renewal(
                answer, voter.lengthFor(least), voter.memory().voters().version());
    }

    /** How long a promise may be now that should be longer than usual; what it may be later is being written down. */
    private Duration extended(NodeId node, long incarnation, Duration wanted) {
        Duration next = TimeOrder.shorter(wanted, voter.length().plus(LONGER_MOST));
        longerAt.put(node, nanoTime.getAsLong());
        if (kept(voter.memory(), node, incarnation).compareTo(next) < 0) {
            // In whole seconds, for what a node needs changes a little all the time.
            voter.remember(node, new LongPromise(incarnation, Duration.ofSeconds(next.toSeconds() + 1)));
            var unused = keep();
        }
        return TimeOrder.shorter(next, kept(written.memory(), node, incarnation));
    }

    /** How long a promise a memory covers. */
    private static Duration kept(VoterMemory memory, NodeId node, long incarnation) {
        return Optional.ofNullable(memory.longer().get(node))
                .filter(known -> known.incarnation() >= incarnation)
                .map(LongPromise::length)
                .orElse(Duration.ZERO);
    }

    /** The records name the coordinator of this epoch. Nobody from before it is listened to. */
    public synchronized void epochIs(Epoch found) {
        epoch = found.number();
        recordsSince = found.recordsSince();
        voter.epochIs(found.number(), found.since(), recordsSince);
        var unused = keepWhatIsNew();
    }

    /** Whether the records were made anew since this node went by them first: those were lost. */
    public synchronized boolean remembersOtherRecords() {
        return recordsSince.isAfter(Instant.EPOCH)
                && !recordsSince.equals(voter.memory().recordsSince());
    }

    /** The highest epoch that the records have ever had, as far as this node has seen. */
    public synchronized long highestEpoch() {
        return voter.memory().epoch();
    }

    /** Why whoever says that it coordinates in an epoch does not; empty if it may. It may know of a later one first. */
    private Optional<IllegalStateException> notCoordinator(long asking) {
        long least = Math.max(1, epoch);
        return asking >= least
                ? Optional.empty()
                : Optional.of(new IllegalStateException(
                        "epoch: " + asking + " (expected: >= " + least + "): only the coordinator may ask for this"));
    }

    /**
     * The coordinator takes a node over.
     *
     * @param asking its epoch; one that is over is refused
     * @return how long from then the last promise to it ends, negative if it ended before, once the revocation is on the
     *     disk; fails if it could not be written: all the same nothing is promised any more. Fails as well while a voter
     *     that has lost its disk does not know how long leases have been
     */
    public CompletionStage<Duration> revoke(NodeId node, long incarnation, long asking) {
        synchronized (this) {
            Optional<IllegalStateException> stranger = notCoordinator(asking);
            if (stranger.isPresent()) {
                return CompletableFuture.failedStage(stranger.get());
            }
            if (isBlank) {
                return CompletableFuture.failedStage(new IllegalStateException(
                        "this voter does not know yet for how long it may have promised before it was started"));
            }
            voter.revoke(node, incarnation);
        }
        CompletionStage<Void> kept = written.memory().isRevoked(node, incarnation) ? NOTHING_TO_KEEP : keep();
        return kept.thenApply(unused -> promiseEndsIn(node));
    }

    private synchronized Duration promiseEndsIn(NodeId node) {
        return voter.promiseEndsIn(node, nanoTime.getAsLong());
    }

    /**
     * The coordinator names a set of voters, and what has been revoked; answered once both are on the disk.
     *
     * @param revoked by node: the incarnation to which nothing is promised any more
     * @param asking its epoch; one that is over is refused
     */
    public CompletionStage<VoterCalls.Announced> announce(VoterSet announced, Map<NodeId, Long> revoked, long asking) {
        String refusal;
        synchronized (this) {
            Optional<IllegalStateException> stranger = notCoordinator(asking);
            if (stranger.isPresent()) {
                return CompletableFuture.failedStage(stranger.get());
            }
            refusal = voter.announce(announced, revoked).orElse("");
        }
        return keepWhatIsNew().thenApply(unused -> new VoterCalls.Announced(votersOnDisk(), refusal));
    }

    /** The records name a set of voters. The stage fails if it could not be written. */
    public CompletionStage<Void> learn(VoterSet found) {
        synchronized (this) {
            voter.learn(found);
        }
        return keepWhatIsNew();
    }

    /** Leases are of another length from now on. The stage fails if that could not be written, and nothing changes. */
    public CompletionStage<Void> termsAre(LeaseTerms terms) {
        Duration next = terms.duration();
        synchronized (this) {
            if (voter.length().equals(next)) {
                return NOTHING_TO_KEEP;
            }
            longest = longest.compareTo(next) > 0 ? longest : next;
            longestSince = nanoTime.getAsLong();
        }
        // Were it to be started again, it would have to wait for the longest of what it has promised.
        return keep().thenRun(() -> {
            synchronized (this) {
                voter.lengthIs(next);
                longestSince = nanoTime.getAsLong();
            }
        });
    }

    /** Once nothing that was promised for longer is alive any more, the next start need not wait for it. */
    public CompletionStage<Void> tidy() {
        synchronized (this) {
            long now = nanoTime.getAsLong();
            boolean isOver = now - longestSince > longest.toNanos() && !longest.equals(voter.length());
            if (isOver) {
                longest = voter.length();
            }
            if (now - startedAt > before.toNanos() && !before.isZero()) {
                before = Duration.ZERO;
                isOver = true;
            }
            List<NodeId> over = voter.memory().longer().entrySet().stream()
                    .filter(each -> now - longerAt.getOrDefault(each.getKey(), now)
                            > each.getValue().length().toNanos())
                    .map(Map.Entry::getKey)
                    .toList();
            over.forEach(voter::forgetLonger);
            if (!isOver && over.isEmpty()) {
                return NOTHING_TO_KEEP;
            }
        }
        return keep();
    }

    // ---- the disk

    private static final CompletionStage<Void> NOTHING_TO_KEEP = CompletableFuture.completedStage(null);

    private CompletionStage<Void> keepWhatIsNew() {
        boolean isKept;
        synchronized (this) {
            isKept = written.memory().equals(voter.memory()) && !isWriting;
        }
        return isKept ? NOTHING_TO_KEEP : keep();
    }

    /** Ends once all that is known now is on the disk. */
    private CompletionStage<Void> keep() {
        CompletableFuture<Void> kept = new CompletableFuture<>();
        synchronized (this) {
            unwritten.add(kept);
            if (isWriting) {
                return kept;
            }
            isWriting = true;
        }
        write();
        return kept;
    }

    /** One write at a time; those who came while it was under way wait for the next. */
    private void write() {
        Disk.VoterRecord next;
        List<CompletableFuture<Void>> served;
        synchronized (this) {
            // A voter that has lost its disk does not forget that when it is started again.
            next = new Disk.VoterRecord(voter.memory(), isBlank ? Duration.ZERO : TimeOrder.longer(longest, before));
            served = List.copyOf(unwritten);
            unwritten.clear();
        }
        var unused = disk.keep(next).whenComplete((done, failure) -> {
            boolean isMore;
            synchronized (this) {
                written = failure == null ? next : written;
                isMore = !unwritten.isEmpty();
                isWriting = isMore;
            }
            for (CompletableFuture<Void> each : served) {
                if (failure == null) {
                    each.complete(null);
                } else {
                    each.completeExceptionally(failure);
                }
            }
            if (isMore) {
                write();
            }
        });
    }

    // ---- what is known

    /** Whether nothing is being written. */
    public synchronized boolean isIdle() {
        return !isWriting;
    }

    /** The newest set that it knows. */
    public synchronized VoterSet voters() {
        return voter.memory().voters();
    }

    /** The version of the newest set that is on its disk; 0 if there is none. */
    public long votersOnDisk() {
        return written.memory().voters().version();
    }

    /** Promises made since the start. */
    public synchronized long granted() {
        return granted;
    }

    /** Requests since the start that got no promise. */
    public synchronized long refused() {
        return refused;
    }

    /** As {@link LeaseVoter#isNeeded} has it. */
    synchronized boolean isNeeded(Duration lately, Duration enough) {
        return voter.isNeeded(lately, enough, nanoTime.getAsLong());
    }

    /** The last request of each node: signs of life. */
    public synchronized List<RenewalSeen> renewals() {
        return voter.renewals(nanoTime.getAsLong());
    }
}
