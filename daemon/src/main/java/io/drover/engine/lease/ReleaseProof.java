package io.drover.engine.lease;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import io.drover.model.settings.LeaseTerms;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes when a node's incarnation is proved to run nothing, without a fencing device.
 *
 * <p>The proof requires that the coordinator has recorded the incarnation as being fenced, a majority of the voters has
 * the revocation on disk, and the last promise of each of those voters has expired. The node starts counting each
 * promise before its voter does and needs a majority of them, so by then it holds no lease. At lease expiry its guests
 * are paused or are being killed, which takes {@code killTime} on its clock.
 */
public final class ReleaseProof {
    private ReleaseProof() {}

    /**
     * Returns when the proof is complete, or empty while too few voters have answered.
     *
     * @param voters the voter set; there is no proof until it is {@linkplain VoterSet#known known}
     * @param promiseEnds the latest expiry of each voter's last promise, on the caller's clock
     */
    public static Optional<Instant> at(VoterSet voters, Map<NodeId, Instant> promiseEnds, LeaseTerms terms) {
        List<Instant> ends = voters.members().stream()
                .filter(promiseEnds::containsKey)
                .map(promiseEnds::get)
                .sorted()
                .toList();
        if (!voters.known() || ends.size() < voters.majority()) {
            return Optional.empty();
        }
        Instant lastOfMajority = ends.get(voters.majority() - 1);
        return Optional.of(lastOfMajority
                .plus(new Drift(terms.driftPpm()).longest(terms.killTime()))
                .plus(terms.granularity()));
    }
}
