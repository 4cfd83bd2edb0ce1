package io.drover.model.report;

import io.drover.model.node.LeaseState;
import io.drover.model.node.RenewalSeen;
import io.drover.model.node.VoterPath;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What a node knows as the holder of its own lease, and as a voter on those of others.
 *
 * @param terms the lease terms it uses; empty if the agent is too old to report them
 * @param voters the voters it asks for its lease; {@link VoterSet#NONE} if it knows none or does not report them
 * @param leaseVotersVersion it relies on no lease from a voter set older than this; 0 if it cannot say
 * @param brokenPaths the ways on which its renewals get no answer
 * @param votersVersion the version of the voter set it knows; 0 if none
 * @param renewals the last renewal it has seen from each node as a voter
 * @param highestEpoch the highest epoch it has ever seen in the records; 0 if not reported
 * @param remembersOtherRecords whether the records it first used were lost and the current ones are different
 * @param laterEra the latest {@link io.drover.model.node.QuorumEra} on a share that has outdated its own; 0 if none has
 */
@RecordBuilder
public record LeaseReport(
        LeaseState state,
        Optional<LeaseTerms> terms,
        VoterSet voters,
        long leaseVotersVersion,
        List<VoterPath> brokenPaths,
        long votersVersion,
        List<RenewalSeen> renewals,
        long highestEpoch,
        boolean remembersOtherRecords,
        long laterEra)
        implements LeaseReportBuilder.With {

    public LeaseReport {
        brokenPaths = List.copyOf(brokenPaths);
        renewals = List.copyOf(renewals);
    }
}
