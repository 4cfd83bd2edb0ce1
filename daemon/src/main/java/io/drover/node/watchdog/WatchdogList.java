package io.drover.node.watchdog;

import io.drover.model.vm.ProtectedGuests;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The guests that a watchdog process holds. A list that is lost or unreadable says nothing about any guest, so the last one stays
 * in force. A watchdog process that has never had one touches no guest. Thread-safe.
 */
public final class WatchdogList {
    private final Supplier<Optional<ProtectedGuests>> agents;
    private volatile Optional<ProtectedGuests> last;

    /**
     * Creates a list that follows the agent's, and reads it: the data folder may be lost before the first poll.
     *
     * @param agents reads the agent's list, and may block
     */
    public WatchdogList(Supplier<Optional<ProtectedGuests>> agents) {
        this.agents = agents;
        this.last = agents.get();
    }

    /** Reads the list anew. */
    public ProtectedGuests read() {
        Optional<ProtectedGuests> found = agents.get().or(this::last);
        last = found;
        return found.orElse(ProtectedGuests.NONE);
    }

    /** Returns the list in force, from which a lost one is restored for the next watchdog process. Empty if there never was one. */
    public Optional<ProtectedGuests> last() {
        return last;
    }
}
