package io.drover.coordination;

import io.drover.model.node.LiveNode;
import io.drover.model.node.NodeRecord;
import java.util.concurrent.CompletionStage;
import java.util.function.LongFunction;

/** This node's membership in the set of live nodes. */
public interface Membership extends AutoCloseable {
    /**
     * Joins with the node's next incarnation and announces the node in an ephemeral record. If the node has no record,
     * one is created with an incarnation that no node of this name has ever had. If a session ends while the process is
     * alive, the ephemeral record is recreated with the same incarnation, in a transaction that checks that the node's
     * record still has it. If it does not, the listener is notified.
     *
     * @param candidate decides whether the node may join
     * @param announcement builds the announcement from the incarnation
     * @param listener notified when the node is no longer a member
     * @return the node's record after joining; fails with {@link NotAdmittedException}, changing nothing, if the node
     *     may not join now
     */
    CompletionStage<NodeRecord> join(Candidate candidate, LongFunction<LiveNode> announcement, Listener listener);

    /** Leaves and deletes the ephemeral record immediately. */
    @Override
    void close();

    /** Notified when the membership ends. */
    interface Listener {
        /** The record has another incarnation or is fenced. This process must stop acting for the node. */
        void superseded(String why);
    }
}
