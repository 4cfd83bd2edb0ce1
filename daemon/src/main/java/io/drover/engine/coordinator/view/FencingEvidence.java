package io.drover.engine.coordinator.view;

import io.drover.model.NodeId;
import io.drover.model.PowerState;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What this coordinator has found out since it first saw an incarnation of a node being fenced. Never stored, and never
 * inherited: another coordinator begins its own.
 *
 * @param node which node
 * @param incarnation which incarnation of it is being fenced
 * @param since when this coordinator saw the record that says so: before that no answer counts
 * @param promiseEnds by voter that has the revocation on its disk: when the last promise that it ever made to this
 *     incarnation ends at the latest, by this coordinator's clock
 * @param votersVersion version of the set of voters that were asked
 * @param power what the node's fencing device says; empty if it has none
 */
public record FencingEvidence(
        NodeId node,
        long incarnation,
        Instant since,
        SortedMap<NodeId, Instant> promiseEnds,
        long votersVersion,
        Optional<Power> power) {

    /** Copies the map. */
    public FencingEvidence {
        promiseEnds = Collections.unmodifiableSortedMap(new TreeMap<>(promiseEnds));
    }

    /**
     * What a fencing device says of a node's power.
     *
     * @param state its last word
     * @param at when it was asked, by this coordinator's clock
     * @param offSent whether this coordinator has told it to switch the node off
     */
    public record Power(PowerState state, Instant at, boolean offSent) {}
}
