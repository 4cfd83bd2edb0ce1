package io.drover.node.guard;

import io.drover.model.vm.ProtectedGuests;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The guests that a guard holds. A list that is lost or unreadable says nothing about any guest, so the last one stays
 * in force. A guard that has never had one touches no guest. Thread-safe.
 */
public final class GuardList {
    private final Supplier<Optional<ProtectedGuests>> agents;
    private volatile ProtectedGuests last;

    /**
     * Creates a list that follows the agent's, and reads it: the data folder may be lost before the first poll.
     *
     * @param agents reads the agent's list, and may block
     */
    public GuardList(Supplier<Optional<ProtectedGuests>> agents) {
        this.agents = agents;
        this.last = agents.get().orElse(ProtectedGuests.NONE);
    }

    /** Reads the list anew. */
    public ProtectedGuests read() {
        ProtectedGuests found = agents.get().orElse(last);
        last = found;
        return found;
    }
}
