package io.drover.coordination;

import io.drover.model.NodeId;

/** Leader election. It is only an optimisation: the epoch is what keeps two coordinators from conflicting. */
public interface Election extends AutoCloseable {
    /**
     * Enters the election.
     *
     * @param listener notified of each change, on an adapter thread
     */
    void campaign(Listener listener);

    /**
     * Takes the head of the queue from a silent node, long before its session expires. If that node is alive, it
     * rejoins at the back of the queue; its epoch is over, so it can write nothing under it.
     */
    void overthrow(NodeId leader);

    /** Withdraws. A leader's {@link Listener#resigned} is called before this returns. */
    @Override
    void close();

    /** Receives leadership changes. */
    interface Listener {
        /** This node is the leader, and its epoch is stored. */
        void elected(Epoch epoch);

        /** This node is no longer the leader, or cannot be sure that it is. Called only after {@link #elected}. */
        void resigned(String why);
    }
}
