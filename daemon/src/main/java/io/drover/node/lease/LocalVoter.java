package io.drover.node.lease;

import io.drover.coordination.Epoch;
import io.drover.engine.lease.LeaseVoter;
import io.drover.engine.lease.LongPromise;
import io.drover.engine.lease.VoterMemory;
import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.RenewalNote;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.drover.node.port.Disk;
import io.drover.node.port.VoterCalls;
import io.drover.node.watchdog.StandInPage;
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
 * This node's voter. Thread-safe. A renewal never waits for the disk, because it changes no persistent state. An answer
 * that depends on the disk is given after the write, and not at all if the write fails.
 */
public final class LocalVoter {
    private final NodeId self;
    private final LongSupplier nanoTime;
    private final Disk disk;

    /** Guarded by this, as are all non-final fields. */
    private final LeaseVoter voter;

    private final List<CompletableFuture<Void>> unwritten = new ArrayList<>();
    private boolean isWriting;

    /** The promise length must be on disk before the first promise is made. */
    private boolean isOpen;

    /** The longest length of any promise that may still be valid. */
    private Duration longest;

    /** The time since which no promise has exceeded the current length. */
    private long longestSince;

    /** The promise length an earlier process of this voter may have used, if the disk had no record of it. */
    private Duration before = Duration.ZERO;

    private final long startedAt;

    /** When each node last got an extended promise. An earlier process may have made one just before it exited. */
    private final Map<NodeId, Long> longerAt = new HashMap<>();

    /**
     * Whether the disk was blank, leaving the length of an earlier process's promises unknown. The voter may be new, or
     * may have lost its disk.
     */
    private boolean isBlank;

    /** What each node has last said about why it sends no reports. */
    private final Map<NodeId, RenewalNote> notes = new HashMap<>();

    /** Requests granted and refused since startup. */
    private long granted;

    private long refused;

    /** The coordinator's epoch according to the records, or 0 if unknown. */
    private long epoch;

    private Instant recordsSince = Instant.EPOCH;

    /** Where the watchdog process casts this voter's vote for its own node while the agent is absent. */
    private Optional<StandInPage> standIn = Optional.empty();

    /** The incarnation that this voter's own node last asked for; 0 if none. */
    private long ownIncarnation;

    /** The record known to be on disk. */
    private volatile Disk.VoterRecord written;

    /**
     * Creates a voter. For one lease duration it assumes that every node holds a promise. It promises nothing before
     * {@link #open}.
     *
     * @param terms the terms to use until it learns of others
     * @param kept the record on disk
     * @param nanoTime a monotonic clock in nanoseconds
     */
    public LocalVoter(NodeId self, LeaseTerms terms, Disk.VoterRecord kept, Disk disk, LongSupplier nanoTime) {
        this.self = self;
        this.nanoTime = nanoTime;
        this.disk = disk;
        this.written = kept;
        Duration now = terms.duration();
        this.longest = TimeOrder.longer(kept.longestPromise(), now);
        this.longestSince = nanoTime.getAsLong();
        this.startedAt = longestSince;
        this.voter = new LeaseVoter(self, terms, kept.memory(), longest, longestSince);
        kept.memory().longer().keySet().forEach(node -> longerAt.put(node, longestSince));
        this.isBlank = kept.longestPromise().isZero();
    }

    /** Lets the watchdog process promise to this node in this voter's place, and answers for those promises from now on. */
    synchronized void lendVoteTo(StandInPage page) {
        standIn = Optional.of(page);
    }

    private void updateLentVote() {
        boolean grants = !voter.memory().isRevoked(self, ownIncarnation);
        standIn.ifPresent(page -> page.lendVote(grants ? voter.memory().voters().version() : 0));
    }

    /** Notes that the node joined for the first time ever, so no earlier process made promises. */
    public synchronized void isNew() {
        inherits(voter.length());
    }

    /** Sets the longest recent promise length of any voter, excluding per-node extensions. */
    public synchronized void longestLeaseIs(Duration length) {
        voter.usuallyPromised(length);
        if (isBlank) {
            inherits(length.plus(LongPromise.LONGER_MOST));
        }
    }

    private void inherits(Duration length) {
        isBlank = false;
        before = length;
        voter.inherits(length);
        var _ = keep();
    }

    /** Starts voting. The stage fails if the disk cannot be written. */
    public CompletionStage<Void> open() {
        return keep().thenRun(() -> {
            synchronized (this) {
                isOpen = true;
            }
        });
    }

    /** Handles a node's request for a promise. */
    public synchronized Renewal renew(VoterCalls.Request asked) {
        notes.put(asked.node(), asked.note());
        if (asked.node().equals(self)) {
            ownIncarnation = asked.incarnation();
            updateLentVote();
        }
        Renewal answer = renew(asked.node(), asked.incarnation(), asked.votersVersion(), asked.least());
        if (asked.isEarlierOver()) {
            voter.earlierEnd(asked.node(), asked.incarnation());
            asked.longest().ifPresent(longest -> voter.heldAtMost(asked.node(), asked.incarnation(), longest));
        }
        return answer;
    }

    /**
     * Handles a request from a node that may still rely on its earlier promises.
     *
     * @param wanted the minimum length, or zero for the usual one; honored once this voter has written that length to
     *     disk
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

    /** Returns how long an extended promise may be now, and starts persisting the length allowed later. */
    private Duration extended(NodeId node, long incarnation, Duration wanted) {
        Duration next = TimeOrder.shorter(wanted, voter.length().plus(LongPromise.LONGER_MOST));
        longerAt.put(node, nanoTime.getAsLong());
        if (kept(voter.memory(), node, incarnation).compareTo(next) < 0) {
            // Round up to whole seconds, because the length a node needs keeps fluctuating.
            voter.remember(node, new LongPromise(incarnation, Duration.ofSeconds(next.toSeconds() + 1)));
            var _ = keep();
        }
        return TimeOrder.shorter(next, kept(written.memory(), node, incarnation));
    }

    /** Returns the promise length that a memory covers. */
    private static Duration kept(VoterMemory memory, NodeId node, long incarnation) {
        LongPromise known = memory.longer().get(node);
        return known != null && known.incarnation() >= incarnation ? known.length() : Duration.ZERO;
    }

    /** Sets the coordinator's epoch from the records. Earlier coordinators are refused. */
    public synchronized void epochIs(Epoch found) {
        epoch = found.number();
        recordsSince = found.recordsSince();
        voter.epochIs(found.number(), found.since(), recordsSince);
        var _ = keepWhatIsNew();
    }

    /** Returns when the current records were created; {@link Instant#EPOCH} if that is unknown. */
    synchronized Instant recordsSince() {
        return recordsSince;
    }

    /** Returns whether the records this node first used were lost and recreated. */
    public synchronized boolean remembersOtherRecords() {
        return recordsSince.isAfter(Instant.EPOCH)
                && !recordsSince.equals(voter.memory().recordsSince());
    }

    /** Returns the highest epoch this node has ever seen in the records. */
    public synchronized long highestEpoch() {
        return voter.memory().epoch();
    }

    /** Returns an error if the caller's epoch is stale. A later epoch is fine: the caller may learn of it first. */
    private Optional<IllegalStateException> notCoordinator(long asking) {
        long least = Math.max(1, epoch);
        return asking >= least
                ? Optional.empty()
                : Optional.of(new IllegalStateException(
                        "epoch: " + asking + " (expected: >= " + least + "): only the coordinator may ask for this"));
    }

    /**
     * Revokes an incarnation so that the coordinator can fence its node.
     *
     * @param asking the coordinator's epoch; a stale one is refused
     * @return once the revocation is on disk, the time until the node's last promise ends, negative if it has ended.
     *     Fails if the write fails, though promises still stop. Also fails while a voter that lost its disk does not
     *     know how long leases have been
     */
    public CompletionStage<Duration> revoke(NodeId node, long incarnation, long asking) {
        synchronized (this) {
            Optional<IllegalStateException> stranger = notCoordinator(asking);
            if (stranger.isPresent()) {
                return CompletableFuture.failedStage(stranger.get());
            }
            if (isBlank) {
                return CompletableFuture.failedStage(new IllegalStateException(
                        "this voter does not know yet how long the leases were that it granted before it restarted"));
            }
            voter.revoke(node, incarnation);
            updateLentVote();
        }
        CompletionStage<Void> kept = written.memory().isRevoked(node, incarnation) ? NOTHING_TO_KEEP : keep();
        return kept.thenApply(_ -> promiseEndsIn(node));
    }

    private synchronized Duration promiseEndsIn(NodeId node) {
        long now = nanoTime.getAsLong();
        Duration left = voter.promiseEndsIn(node, now);
        return standIn.filter(page -> node.equals(self))
                .flatMap(StandInPage::promisedUntil)
                .map(until -> TimeOrder.longer(left, Duration.ofNanos(until - now)))
                .orElse(left);
    }

    /**
     * Handles the coordinator's voter set and revocations, and answers once both are on disk.
     *
     * @param revoked the revoked incarnation of each node
     * @param asking the coordinator's epoch; a stale one is refused
     */
    public CompletionStage<VoterCalls.Announced> announce(VoterSet announced, Map<NodeId, Long> revoked, long asking) {
        String refusal;
        synchronized (this) {
            Optional<IllegalStateException> stranger = notCoordinator(asking);
            if (stranger.isPresent()) {
                return CompletableFuture.failedStage(stranger.get());
            }
            refusal = voter.announce(announced, revoked).orElse("");
            updateLentVote();
        }
        return keepWhatIsNew().thenApply(_ -> new VoterCalls.Announced(votersOnDisk(), refusal));
    }

    /** Learns a voter set from the records. The stage fails if it cannot be written. */
    public CompletionStage<Void> learn(VoterSet found) {
        synchronized (this) {
            voter.learn(found);
            updateLentVote();
        }
        return keepWhatIsNew();
    }

    /** Changes the lease length. If the write fails, the stage fails and nothing changes. */
    public CompletionStage<Void> termsAre(LeaseTerms terms) {
        Duration next = terms.duration();
        synchronized (this) {
            if (voter.length().equals(next)) {
                return NOTHING_TO_KEEP;
            }
            longest = TimeOrder.longer(longest, next);
            longestSince = nanoTime.getAsLong();
        }
        // After a restart the voter would have to wait out its longest promise.
        return keep().thenRun(() -> {
            synchronized (this) {
                voter.lengthIs(next);
                longestSince = nanoTime.getAsLong();
            }
        });
    }

    /** Forgets longer promises once they have expired, so that the next start need not wait for them. */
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

    private static final CompletionStage<Void> NOTHING_TO_KEEP = CompletableFuture.completedStage(null);

    private CompletionStage<Void> keepWhatIsNew() {
        boolean isKept;
        synchronized (this) {
            isKept = written.memory().equals(voter.memory()) && !isWriting;
        }
        return isKept ? NOTHING_TO_KEEP : keep();
    }

    /** Completes once the current state is on disk. */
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

    /** Runs one write at a time. Callers that arrive during a write wait for the next. */
    private void write() {
        Disk.VoterRecord next;
        List<CompletableFuture<Void>> served;
        synchronized (this) {
            // A voter that lost its disk must still know that after a restart.
            next = new Disk.VoterRecord(voter.memory(), isBlank ? Duration.ZERO : TimeOrder.longer(longest, before));
            served = List.copyOf(unwritten);
            unwritten.clear();
        }
        var _ = disk.keep(next).whenComplete((done, failure) -> {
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

    /** Returns whether no write is in progress. */
    public synchronized boolean isIdle() {
        return !isWriting;
    }

    /** Returns the newest known voter set. */
    public synchronized VoterSet voters() {
        return voter.memory().voters();
    }

    /** Returns the version of the newest voter set on disk, or 0 if there is none. */
    public long votersOnDisk() {
        return written.memory().voters().version();
    }

    /** Returns the number of promises made since startup. */
    public synchronized long granted() {
        return granted;
    }

    /** Returns the number of requests refused since startup. */
    public synchronized long refused() {
        return refused;
    }

    /** See {@link LeaseVoter#isNeeded}. */
    synchronized boolean isNeeded(Duration lately, Duration enough) {
        return voter.isNeeded(node -> !isLeavingEmpty(node), lately, enough, nanoTime.getAsLong());
    }

    /** See {@link RenewalNote#isLeavingEmpty}. */
    synchronized boolean isLeavingEmpty(NodeId node) {
        return noteOf(node).isLeavingEmpty();
    }

    private RenewalNote noteOf(NodeId node) {
        return notes.getOrDefault(node, RenewalNote.NONE);
    }

    /** Returns each node's last request, which serves as a heartbeat. */
    public synchronized List<RenewalSeen> renewals() {
        List<RenewalSeen> all = new ArrayList<>();
        for (RenewalSeen seen : voter.renewals(nanoTime.getAsLong())) {
            all.add(new RenewalSeen(seen.node(), seen.incarnation(), seen.age(), noteOf(seen.node())));
        }
        return all;
    }
}
