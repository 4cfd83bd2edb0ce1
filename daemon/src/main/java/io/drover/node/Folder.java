package io.drover.node;

import io.drover.model.node.NodeHome;
import io.drover.node.lease.LeaseKeeper;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An agent's identity as given by its data folder and host.
 *
 * @param id the folder's ID, generated randomly on first use; empty if it has none
 * @param cards the host's MAC addresses; empty if unknown
 * @param isSameRun whether an agent with this folder has joined since the host booted
 * @param lastIncarnation the last incarnation that joined with this folder; 0 if none
 * @param replaces the ID of the folder this one replaces; the empty string for a folder that predates IDs
 * @param file where the ID is stored, for messages
 * @param configured the configured name if the folder belongs to a differently named node or cluster, for messages
 */
public record Folder(
        String id,
        SortedSet<String> cards,
        boolean isSameRun,
        long lastIncarnation,
        Optional<String> replaces,
        String file,
        Optional<String> configured) {
    /** Used for an agent identified only by its node's name. */
    public static final Folder NONE =
            new Folder("", Collections.emptySortedSet(), true, 0, Optional.empty(), "", Optional.empty());

    public Folder {
        cards = Collections.unmodifiableSortedSet(new TreeSet<>(cards));
    }

    /** Returns a copy with what the lease remembers about earlier agents. */
    public Folder with(LeaseKeeper lease) {
        return new Folder(id, cards, lease.incarnation() > 0, lease.lastIncarnation(), replaces, file, configured);
    }

    /** Returns what tells the agent with this folder from others, if it listens at this host:port. */
    public NodeHome home(String grpcAddress) {
        return new NodeHome(id, cards, grpcAddress);
    }
}
