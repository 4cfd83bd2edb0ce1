package io.drover.node.lease;

import io.drover.model.NodeId;
import io.drover.model.node.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the voters' clocks with this node's. Stored deadlines use the majority's time, so one wrong clock cannot
 * expire them early or late, whichever node coordinates. Leases are unaffected. Not thread-safe.
 */
final class VoterClocks {
    /** Smaller differences are ignored. Clocks may drift this much without a time service. */
    static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** A longer round trip makes it unclear when the clock was read. */
    private static final Duration TRIP_MOST = Duration.ofSeconds(1);

    private final Map<NodeId, Duration> aheadOf = new HashMap<>();

    /** The voters whose clocks are beyond the tolerance. Usually there is none, and no median is needed. */
    private final Set<NodeId> differing = new HashSet<>();

    /**
     * Records a voter's answer.
     *
     * @param trip the round-trip time
     * @param shown the voter's time during the call
     * @param own this node's time now
     */
    void answered(NodeId voter, Duration trip, Instant shown, Instant own) {
        if (trip.compareTo(TRIP_MOST) <= 0) {
            Duration ahead = Duration.between(shown, own);
            aheadOf.put(voter, ahead);
            if (isTolerable(ahead)) {
                differing.remove(voter);
            } else {
                differing.add(voter);
            }
        }
    }

    /**
     * Returns how far this node's clock is ahead of most voters' time; negative if it is behind. Returns zero if it is
     * correct or fewer than a majority of clocks are known.
     */
    Duration ahead(VoterSet voters) {
        if (differing.isEmpty()) {
            return Duration.ZERO;
        }
        List<Duration> known = new ArrayList<>();
        for (NodeId voter : voters.members()) {
            Duration ahead = aheadOf.get(voter);
            if (ahead != null) {
                known.add(ahead);
            }
        }
        Collections.sort(known);
        if (known.isEmpty() || known.size() < voters.majority()) {
            return Duration.ZERO;
        }
        // Given two clocks, use the one that is behind, so that nothing expires early.
        Duration middle = known.get(known.size() / 2);
        return isTolerable(middle) ? Duration.ZERO : middle;
    }

    private static boolean isTolerable(Duration ahead) {
        return ahead.compareTo(TOLERANCE) < 0 && ahead.plus(TOLERANCE).compareTo(Duration.ZERO) > 0;
    }
}
