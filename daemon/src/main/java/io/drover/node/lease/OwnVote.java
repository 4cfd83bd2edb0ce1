package io.drover.node.lease;

import io.drover.engine.lease.LeaseHolder;
import io.drover.model.LeaseTerms;
import io.drover.model.NodeId;

/** Judges whether other nodes depend on this node's vote, so that a stopping agent can wait until they do not. */
final class OwnVote {
    /** A voter that has granted none of this many renewals counts as dead. */
    private static final int LIVE_RENEWALS = 3;

    /** A node that has missed fewer renewals may only be stalled, and still relies on this voter. */
    private static final int STALL_RENEWALS = 10;

    private final NodeId self;
    private final LocalVoter voter;
    private volatile boolean completesMajority;

    OwnVote(NodeId self, LocalVoter voter) {
        this.self = self;
        this.voter = voter;
    }

    /** Notes which voters are alive, going by their promises to this node. Runs on the lease's loop. */
    void judge(LeaseHolder holder, long now) {
        long since = now - holder.terms().renewEvery().toNanos() * LIVE_RENEWALS;
        completesMajority = holder.needs(self, since);
    }

    /** See {@link LeaseKeeper#isVoteNeeded}. Thread-safe. */
    boolean isNeeded(LeaseTerms terms) {
        // Ask the local voter now: another node may have renewed there since this node last did.
        return completesMajority
                && voter.isNeeded(terms.renewEvery().multipliedBy(STALL_RENEWALS), PlannedAbsence.ABSENCE_LEFT);
    }
}
