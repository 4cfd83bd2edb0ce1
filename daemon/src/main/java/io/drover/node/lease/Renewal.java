package io.drover.node.lease;

import io.drover.engine.lease.LeaseVoter;
import io.drover.model.node.VoterSet;
import io.drover.node.port.VoterCalls;
import java.time.Duration;

/**
 * A voter's answer to a renewal.
 *
 * @param promised the length of the promise, if granted
 * @param votersVersion the version of the newest set the voter knows
 */
public record Renewal(LeaseVoter.Answer answer, Duration promised, long votersVersion) {
    /** Converts this to the form the caller receives. */
    public VoterCalls.Renewed toRenewed() {
        return new VoterCalls.Renewed(
                answer instanceof LeaseVoter.Answer.Granted,
                promised,
                answer instanceof LeaseVoter.Answer.Revoked,
                answer instanceof LeaseVoter.Answer.OtherVoters found ? found.known() : VoterSet.NONE,
                answer instanceof LeaseVoter.Answer.NotVoting not ? not.why() : "");
    }
}
