package io.drover.engine.lease;

import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;
import io.drover.model.RenewalSeen;
import io.drover.model.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A voter: promises nodes that nobody takes them over for a while, and takes back its word, for the future, when the
 * coordinator asks. Not safe for several threads.
 *
 * <p>Promises are not kept on disk: a voter that starts counts every node as promised for one lease from then on.
 */
public final class LeaseVoter {
    private final NodeId self;
    private final TreeMap<NodeId, Seen> seen = new TreeMap<>();

    private final long startedAt;

    /** Until when a process of this voter before this one may have promised anything to anybody. */
    private long inheritedUntil;

    /** By node: what a process of this voter before this one may have promised it beyond that. */
    private final TreeMap<NodeId, LongPromise> inheritedLonger;

    /** By node: the longest promise that it has ever counted on, by its own word, up to an incarnation. */
    private final TreeMap<NodeId, LongPromise> heldAtMost = new TreeMap<>();

    /** What a process before this one promised to those that needed no more; empty: not known. */
    private Optional<Duration> usualBefore = Optional.empty();

    /** The newest set in which it has said that it does not take part: the word by which it was added may come late. */
    private long refused;

    private Duration length;
    private VoterMemory memory;

    /**
     * What a node has asked for.
     *
     * @param promisedUntil to the incarnation that asked last
     * @param earlierUntil to those before
     */
    private record Seen(long incarnation, long at, Optional<Long> promisedUntil, Optional<Long> earlierUntil) {
        /** A late request of an earlier incarnation is no sign of life of the present one. */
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
            return before.filter(earlier -> earlier - until > 0).or(() -> Optional.of(until));
        }
    }

    /**
     * A voter that has just started.
     *
     * @param memory what is on its disk
     * @param now of its start
     */
    public LeaseVoter(NodeId self, LeaseTerms terms, VoterMemory memory, long now) {
        this(self, terms, memory, terms.duration(), now);
    }

    /**
     * A voter that has just started, where leases may have been longer before.
     *
     * @param inherited the longest that a process of this voter before this one may have promised for
     */
    public LeaseVoter(NodeId self, LeaseTerms terms, VoterMemory memory, Duration inherited, long now) {
        this.self = self;
        this.length = terms.duration();
        this.memory = memory;
        Duration longest = inherited.compareTo(length) > 0 ? inherited : length;
        this.startedAt = now;
        this.inheritedLonger = new TreeMap<>(memory.longer());
        inherits(longest);
    }

    /** A process of this voter before this one may have promised for so long, and not longer. */
    public void inherits(Duration longest) {
        inheritedUntil = startedAt + longest.toNanos();
    }

    /** Of that, no more than this was promised to a node that did not want more. */
    public void usuallyPromised(Duration longest) {
        usualBefore = Optional.of(longest);
    }

    /** The length of what it promises. */
    public Duration length() {
        return length;
    }

    /** The length of what it promises to a node that needs at least so much. */
    public Duration lengthFor(Duration least) {
        return least.compareTo(length) > 0 ? least : length;
    }

    /**
     * The records have this epoch.
     *
     * @param recordsSince as {@link VoterMemory#recordsSince} has it
     */
    public void epochIs(long found, Instant began, Instant recordsSince) {
        memory = memory.in(found, began).goingBy(recordsSince);
    }

    /** What it may promise a node beyond that has to be on its disk before it does. */
    public void remember(NodeId node, LongPromise promise) {
        memory = memory.promising(node, promise);
    }

    /** Nothing lives any more of what a node was promised beyond the usual length. */
    public void forgetLonger(NodeId node) {
        memory = memory.withoutLonger(node);
        inheritedLonger.remove(node);
    }

    /** What it promises from now on is of another length; what it has promised already stays. */
    public void lengthIs(Duration next) {
        length = next;
    }

    /** What has to be on its disk before anything is answered that was asked before now. */
    public VoterMemory memory() {
        return memory;
    }

    /** The answer to a renewal. */
    public sealed interface Answer {
        /** It promises, for the length of a lease from the receipt of the request. */
        record Granted() implements Answer {}

        /** It promises nothing to this incarnation any more. */
        record Revoked() implements Answer {}

        /** The request counts by an older set of voters than this voter knows. */
        record OtherVoters(VoterSet known) implements Answer {}

        /** It does not vote. */
        record NotVoting(String why) implements Answer {}
    }

    /**
     * A node asks for a promise.
     *
     * @param votersVersion version of the set by which the node counts
     * @param least the least that is promised; zero: as long as usual
     * @param now of the receipt of the request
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

    /**
     * What a node was promised in incarnations before this one counts no more: it holds a lease of its own by now.
     */
    public void earlierEnd(NodeId node, long incarnation) {
        Seen last = seen.get(node);
        if (last != null && last.incarnation == incarnation) {
            seen.put(node, new Seen(incarnation, last.at, last.promisedUntil, Optional.empty()));
        }
        LongPromise inherited = inheritedLonger.get(node);
        if (inherited != null && inherited.incarnation() < incarnation) {
            inheritedLonger.remove(node);
        }
    }

    /**
     * A node says that it has never counted on a promise for longer than this, in this incarnation or what is left of
     * earlier ones. The process before this one had ended by then, so that is true of all its promises.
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
        }
        return new Answer.Granted();
    }

    /**
     * The coordinator takes a node over: from now on nothing is promised to this incarnation, or to an earlier one.
     *
     * @return whether {@link #memory} has changed; it must be on disk before {@link #promiseEndsIn} is answered
     */
    public boolean revoke(NodeId node, long incarnation) {
        if (memory.isRevoked(node, incarnation)) {
            return false;
        }
        memory = memory.revoking(node, incarnation);
        return true;
    }

    /**
     * How long from now the last promise to a node ends, at the latest. Negative: it ended so long ago, so that who asks
     * late, as a new coordinator does, need not wait for what has passed before.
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
        // A later incarnation, which has not said so, may have asked the process before.
        if (most == null || usualBefore.isEmpty() || memory.isRevoked(node, most.incarnation() + 1)) {
            return inheritedUntil;
        }
        Duration usual = usualBefore.get();
        Duration longest = usual.compareTo(most.length()) > 0 ? usual : most.length();
        long heldUntil = startedAt + longest.toNanos();
        return inheritedUntil - heldUntil > 0 ? heldUntil : inheritedUntil;
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }

    /**
     * The coordinator names a set of voters, and with it what has been revoked: a voter that is added grants nothing
     * before it knows both. {@link #memory} must be on disk before it is answered.
     *
     * @param revoked by node: the incarnation to which it promises nothing more from now on
     * @return empty if this set or a newer one is known from now on; otherwise why this voter may not take part in it:
     *     it was a member before and remembers nothing, so it has lost its disk, and has to be removed and added again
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
     * The records name a set of voters. Who knows none yet waits for the coordinator's own word, which says what has been
     * revoked as well.
     */
    public void learn(VoterSet found) {
        if (memory.voters().version() > 0) {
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
     * Whether another node needs this voter: it has asked lately, and was not promised enough to be without.
     *
     * @param lately how long ago a request was at the most
     * @param enough how much of its last promise a node has left that needs nobody
     */
    public boolean isNeeded(Duration lately, Duration enough, long now) {
        return seen.entrySet().stream()
                .filter(each -> !each.getKey().equals(self) && now - each.getValue().at < lately.toNanos())
                .anyMatch(each -> each.getValue()
                        .promisedUntil
                        .filter(until -> until - now >= enough.toNanos())
                        .isEmpty());
    }

    /** The last request of each node, granted or not: signs of life. */
    public List<RenewalSeen> renewals(long now) {
        List<RenewalSeen> all = new ArrayList<>();
        seen.forEach((node, last) ->
                all.add(new RenewalSeen(node, last.incarnation, Duration.ofNanos(Math.max(0, now - last.at)))));
        return all;
    }
}
