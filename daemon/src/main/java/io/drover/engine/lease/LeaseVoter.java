package io.drover.engine.lease;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A voter. Promises nodes that they will not be failed over for a while, and stops making new promises when the
 * coordinator asks. Not thread-safe.
 *
 * <p>Promises are not stored on disk, so at startup a voter assumes that every node holds one for a full lease.
 */
public final class LeaseVoter {
    private final NodeId self;
    private final TreeMap<NodeId, Seen> seen = new TreeMap<>();

    private final long startedAt;

    /** The latest expiry of a promise that an earlier process of this voter may have made to any node. */
    private long inheritedUntil;

    /** Longer promises that an earlier process of this voter may have made, by node. */
    private final TreeMap<NodeId, LongPromise> inheritedLonger;

    /** The longest promise each node reports ever having relied on, up to an incarnation. */
    private final Map<NodeId, LongPromise> heldAtMost = new HashMap<>();

    /** The length an earlier process promised to nodes that asked for no more; empty if unknown. */
    private Optional<Duration> usualBefore = Optional.empty();

    /** The newest set this voter has refused. The announcement that added it may arrive late. */
    private long refused;

    private Duration length;
    private VoterMemory memory;

    /**
     * A node's renewal history.
     *
     * @param promisedUntil the expiry of promises to its latest incarnation
     * @param earlierUntil the expiry of promises to earlier incarnations
     */
    private record Seen(long incarnation, long at, Optional<Long> promisedUntil, Optional<Long> earlierUntil) {
        /** A late request from an earlier incarnation is not a sign of life of the current one. */
        Seen asked(long by, long now) {
            if (by <= incarnation) {
                return new Seen(incarnation, by < incarnation ? at : now, promisedUntil, earlierUntil);
            }
            Optional<Long> earlier =
                    promisedUntil.isPresent() ? later(earlierUntil, promisedUntil.get()) : earlierUntil;
            return new Seen(by, now, Optional.empty(), earlier);
        }

        Seen promising(long to, long until) {
            return to == incarnation
                    ? new Seen(incarnation, at, later(promisedUntil, until), earlierUntil)
                    : new Seen(incarnation, at, promisedUntil, later(earlierUntil, until));
        }

        private static Optional<Long> later(Optional<Long> before, long until) {
            return before.isPresent() && before.get() - until > 0 ? before : Optional.of(until);
        }
    }

    /**
     * Creates a voter at startup.
     *
     * @param memory the state on its disk
     * @param now the start time
     */
    public LeaseVoter(NodeId self, LeaseTerms terms, VoterMemory memory, long now) {
        this(self, terms, memory, terms.duration(), now);
    }

    /**
     * Creates a voter at startup when leases may previously have been longer.
     *
     * @param inherited the longest promise an earlier process of this voter may have made
     */
    public LeaseVoter(NodeId self, LeaseTerms terms, VoterMemory memory, Duration inherited, long now) {
        this.self = self;
        this.length = terms.duration();
        this.memory = memory;
        Duration longest = TimeOrder.longer(inherited, length);
        this.startedAt = now;
        this.inheritedLonger = new TreeMap<>(memory.longer());
        inherits(longest);
    }

    /** Sets the longest promise an earlier process of this voter may have made. */
    public void inherits(Duration longest) {
        inheritedUntil = startedAt + longest.toNanos();
    }

    /** Sets the longest promise an earlier process made to nodes that did not ask for more. */
    public void usuallyPromised(Duration longest) {
        usualBefore = Optional.of(longest);
    }

    /** Returns the usual promise length. */
    public Duration length() {
        return length;
    }

    /** Returns the promise length for a node that needs at least {@code least}. */
    public Duration lengthFor(Duration least) {
        return TimeOrder.longer(least, length);
    }

    /**
     * Notes the current epoch of the records.
     *
     * @param recordsSince see {@link VoterMemory#recordsSince}
     */
    public void epochIs(long found, Instant began, Instant recordsSince) {
        memory = memory.in(found, began).goingBy(recordsSince);
    }

    /** Records a longer-than-usual promise, which must be on disk before it is granted. */
    public void remember(NodeId node, LongPromise promise) {
        memory = memory.promising(node, promise);
    }

    /** Forgets a node's longer-than-usual promises once they have all expired. */
    public void forgetLonger(NodeId node) {
        memory = memory.withoutLonger(node);
        inheritedLonger.remove(node);
    }

    /** Sets the length of future promises. Existing promises are unchanged. */
    public void lengthIs(Duration next) {
        length = next;
    }

    /** Returns the state that must be on disk before any request received so far is answered. */
    public VoterMemory memory() {
        return memory;
    }

    /** The answer to a renewal. */
    public sealed interface Answer {
        /** The voter promises for one lease from the receipt of the request. */
        record Granted() implements Answer {}

        /** The voter makes no more promises to this incarnation. */
        record Revoked() implements Answer {}

        /** The request uses an older voter set than this voter knows. */
        record OtherVoters(VoterSet known) implements Answer {}

        /** This node does not vote. */
        record NotVoting(String why) implements Answer {}
    }

    /**
     * Handles a node's request for a promise.
     *
     * @param votersVersion the version of the voter set the node uses
     * @param least the minimum promise length, or zero for the usual length
     * @param now when the request was received
     */
    public Answer renew(NodeId node, long incarnation, long votersVersion, Duration least, long now) {
        Answer answer = judge(node, incarnation, votersVersion);
        Seen next = seen.getOrDefault(node, new Seen(0, now, Optional.empty(), Optional.empty()))
                .asked(incarnation, now);
        boolean isGranted = answer instanceof Answer.Granted;
        seen.put(
                node,
                isGranted ? next.promising(incarnation, now + lengthFor(least).toNanos()) : next);
        return answer;
    }

    /** Drops the promises to a node's earlier incarnations, now that this one holds its own lease. */
    public void earlierEnd(NodeId node, long incarnation) {
        Seen last = seen.get(node);
        if (last != null && last.incarnation == incarnation && last.earlierUntil.isPresent()) {
            seen.put(node, new Seen(incarnation, last.at, last.promisedUntil, Optional.empty()));
        }
        LongPromise inherited = inheritedLonger.get(node);
        if (inherited != null && inherited.incarnation() < incarnation) {
            inheritedLonger.remove(node);
        }
    }

    /**
     * Records a node's report that it has never relied on a longer promise, in this incarnation or what remains of
     * earlier ones. The previous voter process had already exited, so the bound covers all of its promises.
     */
    public void heldAtMost(NodeId node, long incarnation, Duration longest) {
        heldAtMost.merge(
                node,
                new LongPromise(incarnation, longest),
                (before, next) -> next.incarnation() > before.incarnation() ? next : before);
    }

    private Answer judge(NodeId node, long incarnation, long votersVersion) {
        VoterSet known = memory.voters();
        if (memory.isRevoked(node, incarnation)) {
            return new Answer.Revoked();
        } else if (known.version() == 0) {
            return new Answer.NotVoting(self + " has not been told who votes");
        } else if (votersVersion < known.version()) {
            return new Answer.OtherVoters(known);
        } else if (votersVersion == known.version() && !known.members().contains(self)) {
            return new Answer.NotVoting(self + " is not a voter");
        } else if (VoterSet.eraOf(votersVersion) > known.era()) {
            // No other voter need be in a majority of that era, so this one must have the revocations.
            return new Answer.NotVoting(self + " has not been told who votes since quorum was forced");
        }
        return new Answer.Granted();
    }

    /**
     * Stops promising to this incarnation and earlier ones, because the coordinator is fencing the node.
     *
     * @return whether {@link #memory} changed; it must be on disk before {@link #promiseEndsIn} is answered
     */
    public boolean revoke(NodeId node, long incarnation) {
        if (memory.isRevoked(node, incarnation)) {
            return false;
        }
        memory = memory.revoking(node, incarnation);
        return true;
    }

    /**
     * Returns the longest time until the last promise to a node expires. A negative value says how long ago it expired,
     * so that a late caller, such as a new coordinator, need not wait out time that has already passed.
     */
    public Duration promiseEndsIn(NodeId node, long now) {
        long until = inheritedUntilFor(node);
        LongPromise inherited = inheritedLonger.get(node);
        if (inherited != null) {
            until = later(until, startedAt + inherited.length().toNanos());
        }
        Seen last = seen.get(node);
        if (last != null) {
            until = later(until, last.promisedUntil.orElse(until));
            until = later(until, last.earlierUntil.orElse(until));
        }
        return Duration.ofNanos(until - now);
    }

    private long inheritedUntilFor(NodeId node) {
        LongPromise most = heldAtMost.get(node);
        // A later incarnation, which has reported no such bound, may have asked the previous process.
        if (most == null || usualBefore.isEmpty() || memory.isRevoked(node, most.incarnation() + 1)) {
            return inheritedUntil;
        }
        Duration usual = usualBefore.get();
        Duration longest = TimeOrder.longer(usual, most.length());
        long heldUntil = startedAt + longest.toNanos();
        return inheritedUntil - heldUntil > 0 ? heldUntil : inheritedUntil;
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }

    /**
     * Accepts a voter set and the revocations from the coordinator. A newly added voter grants nothing until it knows
     * both. {@link #memory} must be on disk before the reply is sent.
     *
     * @param revoked the revoked incarnation of each node
     * @return empty if this set or a newer one is now known; otherwise why this voter may not take part: it was already
     *     a member but has no saved state, so it has lost its disk and must be removed and added again
     */
    public Optional<String> announce(VoterSet announced, Map<NodeId, Long> revoked) {
        VoterSet known = memory.voters();
        boolean isAdded =
                announced.members().contains(self) && !announced.previous().contains(self);
        boolean isMember =
                announced.previous().contains(self) || announced.members().contains(self);
        boolean isLate = announced.version() <= refused;
        if (known.version() == 0 && isMember && (!isAdded || isLate)) {
            refused = Math.max(refused, announced.version());
            return Optional.of(self + " has lost its saved voter state");
        }
        revoked.forEach(this::revoke);
        know(announced);
        return Optional.empty();
    }

    /**
     * Adopts a voter set found in the records. A voter that knows no set yet, or is to vote in a later era, waits for
     * the coordinator's announcement, which also carries the revocations.
     */
    public void learn(VoterSet found) {
        boolean votesInLaterEra =
                found.era() > memory.voters().era() && found.members().contains(self);
        if (memory.voters().version() > 0 && !votesInLaterEra) {
            know(found);
        }
    }

    private void know(VoterSet found) {
        VoterSet known = memory.voters();
        boolean isNewer = found.version() > known.version()
                || (found.version() == known.version() && found.known() && !known.known());
        if (isNewer) {
            memory = memory.knowing(found);
        }
    }

    /**
     * Whether another node needs this voter: it asked recently, and its promise is too short to do without.
     *
     * @param needsLease whether a node needs a lease at all
     * @param lately the maximum age of a recent request
     * @param enough how much of its last promise a node must have left to need no voter
     */
    public boolean isNeeded(Predicate<NodeId> needsLease, Duration lately, Duration enough, long now) {
        return seen.entrySet().stream()
                .filter(each -> !each.getKey().equals(self) && now - each.getValue().at < lately.toNanos())
                .filter(each -> needsLease.test(each.getKey()))
                .anyMatch(each -> each.getValue()
                        .promisedUntil
                        .filter(until -> until - now >= enough.toNanos())
                        .isEmpty());
    }

    /** Returns each node's last request, granted or not, as a sign of life. */
    public List<RenewalSeen> renewals(long now) {
        List<RenewalSeen> all = new ArrayList<>();
        seen.forEach((node, last) ->
                all.add(new RenewalSeen(node, last.incarnation, Duration.ofNanos(Math.max(0, now - last.at)))));
        return all;
    }
}
