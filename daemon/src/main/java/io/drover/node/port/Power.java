package io.drover.node.port;

import io.drover.model.NodeId;
import io.drover.model.PowerState;
import java.util.Collection;
import java.util.concurrent.CompletionStage;

/** The fencing devices of other nodes. A device in trouble is an answer, {@code UNKNOWN}, and no failure. */
public interface Power {
    /** The nodes that have a device. */
    Collection<NodeId> nodes();

    /** Asks a node's device whether there is power. */
    CompletionStage<Reading> read(NodeId node);

    /** Orders a node off, and answers with what its device says then: an order that was taken proves nothing. */
    CompletionStage<Reading> switchOff(NodeId node);

    /**
     * What a device says.
     *
     * @param words who says so, or why nobody does; for people
     */
    record Reading(PowerState state, String words) {}
}
