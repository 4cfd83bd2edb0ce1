package io.drover.model;

import java.time.Duration;
import java.util.List;

/**
 * The last renewal request a voter saw from a node. Granted or not, it is a sign of life.
 *
 * @param incarnation the requesting incarnation
 * @param age the time from its receipt to the voter's report
 * @param trouble why the node sends no reports, in its own words; empty if it has named no reason
 */
public record RenewalSeen(NodeId node, long incarnation, Duration age, String trouble) {
    /** Creates the renewal of a node that has named no trouble. */
    public RenewalSeen(NodeId node, long incarnation, Duration age) {
        this(node, incarnation, age, "");
    }
    /** Returns whether a renewal was missed but the last is under a lease old: the node may have just died. */
    private boolean isMissed(LeaseTerms terms) {
        return age.compareTo(terms.missedAfter()) >= 0 && age.compareTo(terms.duration()) < 0;
    }

    /** Returns whether any node has recently missed a renewal. */
    public static boolean isAnyMissed(List<RenewalSeen> renewals, LeaseTerms terms) {
        return renewals.stream().anyMatch(seen -> seen.isMissed(terms));
    }
}
