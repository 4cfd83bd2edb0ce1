package io.drover.node.port;

import java.util.Optional;

/** What a watchdog process needs of its host while the agent is silent. Called on a loop of its own, which may block. */
public interface AgentHost {
    /** Returns whether the agent's process is known to have ended. */
    boolean hasAgentEnded();

    /** Kills the agent's process, so that its service starts another. */
    void endAgent();

    /** Returns the number of guests that rely on the lease. */
    int protectedGuests();

    /** Opens connections to the voters with the agent's keys; empty if its files cannot be read. */
    Optional<VoterContact> contactVoters();

    /**
     * The way to the voters.
     *
     * @param kept what the agent last wrote to its disk, which may be outdated
     * @param close ends the connections
     */
    record VoterContact(Disk.LeaseRecord kept, VoterCalls calls, Runnable close) {}
}
