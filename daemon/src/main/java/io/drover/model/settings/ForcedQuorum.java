package io.drover.model.settings;

import io.drover.model.NodeId;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Marks a cluster whose operator has made a minority go on alone. The missing nodes still remember the old majority.
 *
 * @param voters the voters before; empty if they kept their majority
 * @param servers the nodes that ran the ZooKeeper servers before; empty if those kept their majority
 * @param reason who forced it, and why
 */
public record ForcedQuorum(SortedSet<NodeId> voters, SortedSet<NodeId> servers, String reason) {
    public ForcedQuorum {
        voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        servers = Collections.unmodifiableSortedSet(new TreeSet<>(servers));
    }
}
