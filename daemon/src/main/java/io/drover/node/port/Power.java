package io.drover.node.port;

import io.drover.model.NodeId;
import io.drover.model.node.PowerState;
import io.drover.model.settings.Integration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The fencing devices of other nodes. A faulty device yields {@code UNKNOWN} rather than a failure. */
public interface Power {
    /** Returns the nodes that have a device now. */
    Collection<NodeId> nodes();

    /** Returns the cluster setting that a node's device was made from; empty if agent.yaml has the device. */
    default Optional<Integration> settingOf(NodeId node) {
        return Optional.empty();
    }

    /** Reads a node's power state from its device. */
    CompletionStage<Reading> read(NodeId node);

    /** Like {@link #read}, but the answer is {@code ON} only if every device of the node says so. */
    default CompletionStage<Reading> test(NodeId node) {
        return read(node);
    }

    /** Powers a node off and reads the state back, because an accepted command proves nothing. */
    CompletionStage<Reading> switchOff(NodeId node);

    /** Powers a node on and reads the state back, which may not be on yet. */
    CompletionStage<Reading> switchOn(NodeId node);

    /**
     * A device's answer.
     *
     * @param words the source of the answer or why there is none, for display
     */
    record Reading(PowerState state, String words) {}
}
