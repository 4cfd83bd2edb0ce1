package io.drover.engine.coordinator.failover;

import io.drover.model.NodeId;
import io.drover.model.event.Grounds;
import io.drover.model.node.VoterSet;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A request from the coordinator to voters or a fencing device. It is repeated every round until answered, so the shell
 * rate-limits it and drops lost requests. Responses go to {@link EvidenceCollector}.
 */
public sealed interface FencingDuty {
    /**
     * Ask voters to revoke a node's incarnation. Responses go to {@link EvidenceCollector#revoked}.
     *
     * @param incarnation the highest incarnation to revoke
     * @param voters those that have not responded yet
     */
    record Revoke(NodeId node, long incarnation, SortedSet<NodeId> voters) implements FencingDuty {
        public Revoke {
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        }
    }

    /** Query a node's fencing device for its power state. The response goes to {@link EvidenceCollector#power}. */
    record AskPower(NodeId node) implements FencingDuty {}

    /** Power a node off through its fencing device. Once sent, call {@link EvidenceCollector#offSent}. */
    record SwitchOff(NodeId node, Grounds grounds) implements FencingDuty {}

    /** Power a node on through its fencing device. The response goes to {@link EvidenceCollector#power}. */
    record SwitchOn(NodeId node) implements FencingDuty {}

    /**
     * Send the voter set for voters to write to disk. Responses go to {@link EvidenceCollector#announced}.
     *
     * @param voters the stored set
     * @param revoked the revoked incarnation, by node
     * @param nodes those that have not responded yet
     */
    record Announce(VoterSet voters, SortedMap<NodeId, Long> revoked, SortedSet<NodeId> nodes) implements FencingDuty {
        public Announce {
            revoked = Collections.unmodifiableSortedMap(new TreeMap<>(revoked));
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }
    }
}
