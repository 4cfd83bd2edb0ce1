package io.drover.engine.agent;

import io.drover.model.TimeOrder;
import io.drover.model.node.LeaseState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** A node's lease state and what it permits. */
final class LeaseHold {
    private LeaseState state = LeaseState.NONE;
    private Optional<InheritedLease> inherited = Optional.empty();
    private boolean wasEverHeld;
    private boolean isMarked;
    private boolean wasEverMarked;
    private boolean isLeaving;
    private long heldFrom;
    private long marksFrom;
    private Instant markStaysUntil = Instant.MIN;

    /**
     * Sets the initial state.
     *
     * @param lateCallsUntil until when an earlier process's calls may still take effect; an existing hold mark stays
     *     until then, so that a late pause is attributed to the lease and not to an operator
     */
    void start(boolean isHoldMarkSet, Optional<InheritedLease> found, Instant lateCallsUntil) {
        isMarked = isHoldMarkSet;
        wasEverMarked = isHoldMarkSet;
        inherited = found;
        if (isHoldMarkSet) {
            markStaysUntil = lateCallsUntil;
        }
    }

    /**
     * Updates the lease state.
     *
     * @param lastId the last id issued; requests made before the lease is regained say nothing about ownership
     *     afterwards
     */
    void become(LeaseState next, long lastId) {
        if (next == LeaseState.HELD && state != LeaseState.HELD) {
            if (wasEverHeld) {
                heldFrom = lastId;
            }
            wasEverHeld = true;
            marksFrom = lastId;
        }
        state = next;
    }

    LeaseState state() {
        return state;
    }

    boolean isHeld() {
        return state == LeaseState.HELD;
    }

    /** Returns whether the node may set a guest running, claim a record or begin a migration. */
    boolean mayBegin() {
        return isHeld() && !isLeaving;
    }

    /** Returns whether running guests may keep running. */
    boolean mayExecute(Instant now) {
        return isHeld()
                || (isInherited() && now.isBefore(inherited.orElseThrow().pausesAt()));
    }

    /** Returns whether the lease has expired, so that any guest still running is turned off. */
    boolean hasEnded(Instant now) {
        if (isInherited()) {
            return !now.isBefore(inherited.orElseThrow().endsAt());
        }
        return state == LeaseState.NONE || state == LeaseState.GIVEN_UP;
    }

    /** Returns whether paused copies must be saved. */
    boolean hasGivenUp(Instant now) {
        if (isInherited()) {
            return !now.isBefore(inherited.orElseThrow().givesUpAt());
        }
        return state == LeaseState.GIVEN_UP;
    }

    /** Returns how long the previous incarnation had to pause its guests; zero if there was none. */
    Duration inheritedTimeToPause() {
        return inherited
                .map(left -> Duration.between(left.pausesAt(), left.endsAt()))
                .orElse(Duration.ZERO);
    }

    /** Returns whether this host has had no lease, as far as it remembers. */
    boolean isYetToCome() {
        return !wasEverHeld && inherited.isEmpty();
    }

    private boolean isInherited() {
        return state == LeaseState.NONE && !wasEverHeld && inherited.isPresent();
    }

    /** Returns the inherited lease's next deadline, or {@link Instant#MAX} if there is none. */
    Instant changesAt(Instant now) {
        if (!isInherited()) {
            return Instant.MAX;
        }
        InheritedLease left = inherited.orElseThrow();
        if (now.isBefore(left.pausesAt())) {
            return left.pausesAt();
        } else if (now.isBefore(left.endsAt())) {
            return left.endsAt();
        }
        return now.isBefore(left.givesUpAt()) ? left.givesUpAt() : Instant.MAX;
    }

    /** Returns whether the read or write with this id was issued since the lease was last regained. */
    boolean isFresh(long id) {
        return id > heldFrom;
    }

    /** Returns whether paused guests count as paused by the lease rather than by an operator. */
    boolean isMarked() {
        return isMarked;
    }

    /** Updates the hold mark. {@code lastId} is the last id issued. */
    void mark(boolean isSet, long lastId) {
        isMarked = isSet;
        marksFrom = lastId;
        wasEverMarked |= isSet;
    }

    /** Keeps a set mark until at least this time, because a self-fencing pause or save may still take effect. */
    void keepMark(Instant until) {
        markStaysUntil = TimeOrder.later(until, markStaysUntil);
    }

    /** Returns whether a poll can justify clearing the mark: it began with the mark set and the lease held. */
    boolean canJudgeMark(long poll, Instant now) {
        return isMarked && isHeld() && poll > marksFrom && !now.isBefore(markStaysUntil);
    }

    /**
     * Returns whether no state from an earlier process survives, because the host rebooted or the node lost its saved
     * state. There is then no way to tell who paused a guest.
     */
    boolean remembersNothing() {
        return inherited.isEmpty() && !wasEverMarked;
    }

    /** Returns whether the mark was ever set in this incarnation, so a guest found off may have been fenced. */
    boolean wasEverMarked() {
        return wasEverMarked;
    }

    /** Notes that the node is rejoining and must not begin anything new. */
    void leave() {
        isLeaving = true;
    }

    boolean isLeaving() {
        return isLeaving;
    }
}
