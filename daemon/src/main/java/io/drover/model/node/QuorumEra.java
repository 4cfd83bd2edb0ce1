package io.drover.model.node;

import io.drover.model.settings.ClusterSettings;
import java.time.Instant;

/**
 * Tells the hosts on which quorum was forced from those that were left behind. Both have the same records.
 *
 * @param records when the cluster's records were created; {@link Instant#EPOCH} if that is not known yet
 * @param number 0 until the voters are first replaced
 */
public record QuorumEra(Instant records, long number) {
    /** Returns the number of a cluster's era, which counts the forced quorums that it has had or has accepted. */
    public static long numberOf(VoterSet voters, ClusterSettings settings) {
        return voters.era() + settings.failover().skippedEras();
    }

    /** Returns whether an era is of the same cluster, as far as this one can tell. */
    public boolean isComparableTo(QuorumEra other) {
        return records.equals(Instant.EPOCH) || records.equals(other.records);
    }
}
