package io.drover.node.lease;

import io.drover.model.NodeId;
import io.drover.model.VoterSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the voters' clocks show, against that of this node. Deadlines that are stored go by the time of most voters: one clock
 * that is off ends none too soon, and none too late, whoever coordinates. Leases have nothing to do with it. For one thread.
 */
final class VoterClocks {
    /** Clocks that differ by less are taken for equal: so much they may without a time service. */
    static final Duration TOLERANCE = Duration.ofSeconds(5);

    /** A longer way there and back leaves open when the clock was read. */
    private static final Duration TRIP_MOST = Duration.ofSeconds(1);

    private final Map<NodeId, Duration> aheadOf = new HashMap<>();

    /**
     * A voter has answered.
     *
     * @param trip since it was asked
     * @param shown what its clock showed meanwhile
     * @param own what this node's clock shows now
     */
    void answered(NodeId voter, Duration trip, Instant shown, Instant own) {
        if (trip.compareTo(TRIP_MOST) <= 0) {
            aheadOf.put(voter, Duration.between(shown, own));
        }
    }

    /**
     * By how much this node's clock is ahead of the time of most voters; negative: behind it. Zero if it is right, and while
     * that is not known of a majority.
     */
    Duration ahead(VoterSet voters) {
        List<Duration> known = new ArrayList<>();
        for (NodeId voter : voters.members()) {
            Optional.ofNullable(aheadOf.get(voter)).ifPresent(known::add);
        }
        Collections.sort(known);
        if (known.isEmpty() || known.size() < voters.majority()) {
            return Duration.ZERO;
        }
        // Of two clocks the one that is behind: nothing ends too soon by it.
        Duration middle = known.get(known.size() / 2);
        return middle.abs().compareTo(TOLERANCE) < 0 ? Duration.ZERO : middle;
    }
}
