package io.drover.coordination;

import java.util.Collections;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * An ensemble's servers, by number. A majority of them must be running.
 *
 * @param servers at least one
 */
public record EnsembleMembers(SortedSet<Integer> servers) {
    public EnsembleMembers {
        servers = Collections.unmodifiableSortedSet(new TreeSet<>(servers));
    }

    /** Returns how many servers must be running. */
    public int majority() {
        return servers.size() / 2 + 1;
    }

    /**
     * Returns the membership to use before a server stops cleanly. It is unchanged unless the remaining servers would
     * not be a majority. In that case only they stay, so that an ensemble can shrink one server at a time down to the
     * last.
     *
     * @param serving the servers that are currently serving
     */
    public EnsembleMembers beforeEndOf(int server, Set<Integer> serving) {
        SortedSet<Integer> staying = new TreeSet<>(servers);
        staying.retainAll(serving);
        staying.remove(server);
        boolean isEnough = staying.isEmpty() || staying.size() >= majority() || !servers.contains(server);
        return isEnough ? this : new EnsembleMembers(staying);
    }
}
