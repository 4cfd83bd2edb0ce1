package io.drover.model.node;

import io.drover.model.settings.TestedHost;
import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Distinguishes a node's agent from another with the same name. A copied configuration has a different folder, and a
 * cloned disk has different NICs.
 *
 * @param folder the data folder's ID, generated randomly on first use; empty for versions without folder IDs
 * @param cards the host's MAC addresses, such as {@code 3cecef0012ab}; empty if unknown
 * @param grpcAddress host:port where other agents reach it
 */
public record NodeHome(String folder, SortedSet<String> cards, String grpcAddress) {
    /** Used for a node that has not joined or whose agent version has no folder IDs. */
    public static final NodeHome UNKNOWN = new NodeHome("", Collections.emptySortedSet(), "");

    /** The port reported by an agent that listens on any free port. */
    private static final String ANY_PORT = ":0";

    public NodeHome {
        cards = Collections.unmodifiableSortedSet(new TreeSet<>(cards));
    }

    /** Returns whether the two are known to be on different hosts because they share no NIC. */
    public boolean isElsewhere(NodeHome other) {
        return !cards.isEmpty() && !other.cards.isEmpty() && Collections.disjoint(cards, other.cards);
    }

    /**
     * Returns whether this agent replaced an earlier one on the same host. It listens on the same address, so the
     * earlier process has exited.
     */
    public boolean hasReplaced(NodeHome earlier) {
        return hasMostOf(earlier.cards) && grpcAddress.equals(earlier.grpcAddress) && !grpcAddress.endsWith(ANY_PORT);
    }

    /** Returns whether this is still the same installation on the same server, at whatever address. */
    public boolean isSameHostAs(TestedHost earlier) {
        return folder.equals(earlier.folder()) && (earlier.cards().isEmpty() || hasMostOf(earlier.cards()));
    }

    public TestedHost asTested() {
        return new TestedHost(folder, cards);
    }

    private boolean hasMostOf(Set<String> earlier) {
        Set<String> kept = new TreeSet<>(earlier);
        kept.retainAll(cards);
        // A single NIC may have moved between hosts, or a single address been copied with a virtual switch.
        return kept.size() * 2 > earlier.size();
    }
}
