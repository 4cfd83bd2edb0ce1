package io.drover.engine.lease;

import io.drover.model.NodeId;
import io.drover.model.TimeOrder;
import io.drover.model.node.LeaseState;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A node's own side of its lease, for one incarnation. The state transitions are:
 *
 * <ul>
 *   <li>Initial {@link LeaseState#NONE}: to {@code HELD} once a majority of the voters has promised.
 *   <li>{@code HELD}: to {@code ENDING} at {@code pauseBefore} before expiry, if no majority has answered recently.
 *   <li>{@code ENDING}: to {@code HELD} when a majority answers again; to {@code NONE} at expiry.
 *   <li>{@code NONE} after expiry: to {@code HELD} when a majority answers again, which it does unless this incarnation
 *       was revoked; to {@link LeaseState#GIVEN_UP} if that takes longer than {@code keepPaused}.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class LeaseHolder {
    private final long incarnation;
    private LeaseTerms terms;
    private long lengthNanos;

    /** The terms before their last change, under which some promises may still be. */
    private LeaseTerms formerTerms;

    /** Each voter's last promise; absent if it has made none. */
    private final Map<NodeId, Promise> promises = new HashMap<>();

    /** A voter's promise, counted from when the request was sent. */
    private record Promise(long sentAt, long lengthNanos) {}

    private VoterSet voters;

    /** How much longer than {@code pauseBefore} the host has to pause its guests. */
    private Duration allowance = Duration.ZERO;

    /** Takes effect at the next renewal if it is shorter than {@link #allowance}. */
    private Duration nextAllowance = Duration.ZERO;

    /** How long the node plans to be out of contact with its voters; zero if it has no such plan. */
    private Duration absence = Duration.ZERO;

    private Duration longestWanted;

    /** How long before the deadline pausing begins. */
    private long leadNanos;

    private boolean revoked;
    private long endsAt;
    private boolean hasDeadline;

    /** Whether a majority of an earlier voter set, or under earlier terms, promised until {@link #earlierEndsAt}. */
    private boolean hasEarlier;

    private long earlierEndsAt;
    private long earlierVersion;

    /** See {@link #votersVersion}. */
    private long votersVersion;

    /**
     * Creates a holder with no lease yet.
     *
     * @param incarnation the incarnation the node joined with
     * @param voters the initial voter set
     */
    public LeaseHolder(long incarnation, LeaseTerms terms, VoterSet voters) {
        this.incarnation = incarnation;
        this.terms = terms;
        this.formerTerms = terms;
        this.lengthNanos = lengthOf(terms.duration());
        this.longestWanted = terms.duration();
        this.voters = voters;
        this.leadNanos = lead();
    }

    /**
     * Changes the terms. They also apply to existing promises, but never beyond the promised length. Shorter terms
     * leave the present deadline standing: the voters keep their promises, and a deadline that jumped into the past
     * would leave no time to pause guests.
     */
    public void termsAre(LeaseTerms next) {
        if (next.duration().compareTo(terms.duration()) < 0) {
            keepDeadline();
        }
        formerTerms = next.equals(terms) ? formerTerms : terms;
        terms = next;
        Duration wanted = wanted();
        lengthNanos = lengthOf(wanted);
        longestWanted = TimeOrder.longer(longestWanted, wanted);
        count();
    }

    /**
     * Sets how much longer than {@code pauseBefore} the host has to pause its guests. A shorter time applies only from
     * the next renewal, so that the deadline does not move closer while guests are being paused.
     */
    public void allowanceIs(Duration next) {
        nextAllowance = next;
        useAllowance(TimeOrder.longer(allowance, next));
    }

    private void useAllowance(Duration next) {
        if (!next.equals(allowance)) {
            allowance = next;
            termsAre(terms);
        }
    }

    /** Requests promises of at least this length, because the node will not renew for a while. */
    public void goesAwayFor(Duration length) {
        absence = length;
        termsAre(terms);
    }

    /** Returns the promise length to request from the voters. */
    public Duration wanted() {
        return TimeOrder.longer(absence, terms.duration().plus(allowance));
    }

    /** Returns an upper bound on how long this node has ever relied on a promise. */
    public Duration longestWanted() {
        return longestWanted;
    }

    private long lengthOf(Duration promised) {
        return new Drift(terms.driftPpm()).shortest(promised).toNanos();
    }

    public LeaseTerms terms() {
        return terms;
    }

    public long incarnation() {
        return incarnation;
    }

    public VoterSet voters() {
        return voters;
    }

    /**
     * Adopts a voter set from a voter or the records, unless it is older than the current one. Promises from a majority
     * of the previous set stay valid until they expire. The two sets differ by one member, so that majority overlaps
     * every majority of the new set. A forced set has no such overlap.
     */
    public void learned(VoterSet found) {
        if (found.version() > voters.version()) {
            keepDeadline();
            hasEarlier &= found.era() == voters.era();
            voters = found;
            count();
        }
    }

    /** Counts a lease that the watchdog process has obtained for this incarnation, from the present voters or later ones. */
    public void extendedTo(long end) {
        if (!hasDeadline || end - endsAt > 0) {
            hasEarlier = true;
            earlierEndsAt = end;
            earlierVersion = votersVersion;
            count();
        }
    }

    private void keepDeadline() {
        hasEarlier = hasDeadline;
        earlierEndsAt = endsAt;
        earlierVersion = votersVersion;
    }

    /**
     * Records a voter's promise.
     *
     * @param sentAt when the request for it was <em>sent</em>
     */
    public void granted(NodeId voter, long sentAt) {
        granted(voter, sentAt, terms.duration());
    }

    /**
     * Records a promise of a length that the voter states. The shorter of that and this node's own length applies, so
     * the length can change while only some nodes know about it.
     */
    public void granted(NodeId voter, long sentAt, Duration promised) {
        Promise before = promises.get(voter);
        Promise now = new Promise(sentAt, lengthOf(promised));
        if (before == null || endOf(before) - endOf(now) < 0) {
            promises.put(voter, now);
            boolean hadDeadline = hasDeadline;
            long endedAt = endsAt;
            count();
            if (hasDeadline && (!hadDeadline || endsAt - endedAt > 0)) {
                useAllowance(nextAllowance);
            }
        }
    }

    private long endOf(Promise promise) {
        return promise.sentAt + Math.min(promise.lengthNanos, lengthNanos);
    }

    /**
     * Records that a voter has revoked this incarnation, so the node must rejoin. Earlier promises stay valid until
     * they expire.
     */
    public void revoked() {
        revoked = true;
    }

    /** Whether this incarnation can no longer get a lease. */
    public boolean isRevoked() {
        return revoked;
    }

    private void count() {
        int needed = voters.majority();
        long[] ends = new long[voters.members().size()];
        int known = 0;
        for (NodeId voter : voters.members()) {
            Promise promise = promises.get(voter);
            if (promise != null) {
                ends[known++] = endOf(promise);
            }
        }
        hasDeadline = known >= needed;
        if (hasDeadline) {
            Arrays.sort(ends, 0, known);
            // This promise and those that expire later form a majority.
            endsAt = ends[known - needed];
            votersVersion = voters.version();
        }
        // The coordinator may change the voters again once it hears that the earlier ones are no longer relied on.
        hasEarlier &= !hasDeadline || earlierEndsAt - endsAt > 0;
        if (hasEarlier) {
            hasDeadline = true;
            endsAt = earlierEndsAt;
            votersVersion = earlierVersion;
        }
        leadNanos = lead();
    }

    /**
     * Returns the voters that are alive.
     *
     * @param since a voter counts as live only if it granted a request sent after this time
     */
    public Set<NodeId> liveVoters(long since) {
        Set<NodeId> live = new HashSet<>();
        for (NodeId member : voters.members()) {
            Promise promise = promises.get(member);
            if (promise != null && promise.sentAt - since > 0) {
                live.add(member);
            }
        }
        return live;
    }

    /** Whether a majority of the voters has ever promised. The times below are meaningful only if so. */
    public boolean hasDeadline() {
        return hasDeadline;
    }

    /** Returns the version of the voter set whose majority the deadline relies on; 0 before the first lease. */
    public long votersVersion() {
        return votersVersion;
    }

    /** Returns when all guests must have stopped: at the expiry of the last majority of promises. */
    public long endsAt() {
        return endsAt;
    }

    /** Returns when pausing must begin. */
    public long pausesAt() {
        return endsAt - leadNanos;
    }

    /**
     * Voters may promise less than requested, because they have yet to write a longer promise to disk. The allowance is
     * then cut, and not the tolerated interruption. Only the promises that the deadline relies on count, or a dead voter
     * would leave the host short of time forever.
     */
    private long lead() {
        long shortest = lengthNanos;
        for (NodeId voter : voters.members()) {
            Promise promise = promises.get(voter);
            if (promise != null && endOf(promise) - endsAt >= 0) {
                shortest = Math.min(shortest, promise.lengthNanos);
            }
        }
        long granted = Math.max(0, Math.min(allowance.toNanos(), shortest - lengthOf(terms.duration())));
        // A promise from before the terms grew may be shorter than the time to pause.
        long afterTwoRenewals = Math.max(0, shortest - 2 * terms.renewEvery().toNanos());
        long wanted = Math.min(terms.pauseBefore().toNanos() + granted, afterTwoRenewals);
        return formerTerms.duration().compareTo(terms.duration()) < 0
                ? Math.min(wanted, leadWhileGrowing(shortest))
                : wanted;
    }

    /** A longer time to pause applies as the promises get longer, so that a host tolerates no less than before. */
    private long leadWhileGrowing(long promised) {
        long tolerated = Math.min(pausesAfter(formerTerms), pausesAfter(terms));
        return Math.max(formerTerms.pauseBefore().toNanos(), promised - tolerated);
    }

    private long pausesAfter(LeaseTerms those) {
        return lengthOf(those.duration()) - those.pauseBefore().toNanos();
    }

    /** Returns when the paused guests are saved. */
    public long givesUpAt() {
        return endsAt() + terms.keepPaused().toNanos();
    }

    /** Returns the lease state at the given time. */
    public LeaseState state(long now) {
        if (!hasDeadline) {
            return LeaseState.NONE;
        } else if (now - pausesAt() < 0) {
            return LeaseState.HELD;
        } else if (now - endsAt() < 0) {
            return LeaseState.ENDING;
        }
        return now - givesUpAt() < 0 ? LeaseState.NONE : LeaseState.GIVEN_UP;
    }
}
