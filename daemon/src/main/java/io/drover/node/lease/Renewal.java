package io.drover.node.lease;

import io.drover.engine.lease.LeaseVoter;
import io.drover.model.VoterSet;
import io.drover.node.port.VoterCalls;
import java.time.Duration;

/**
 * The answer to a renewal.
 *
 * @param answer what the voter says
 * @param promised for how long, if it is granted
 * @param votersVersion the newest set that it knows
 */
public record Renewal(LeaseVoter.Answer answer, Duration promised, long votersVersion) {
    /** The same as whoever asks is told it. */
    public VoterCalls.Renewed toRenewed() {
        return new VoterCalls.Renewed(
                answer instanceof LeaseVoter.Answer.Granted,
                promised,
                answer instanceof LeaseVoter.Answer.Revoked,
                answer instanceof LeaseVoter.Answer.OtherVoters found ? found.known() : VoterSet.NONE,
                answer instanceof LeaseVoter.Answer.NotVoting not ? not.why() : "");
    }
}
