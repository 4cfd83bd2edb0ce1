package io.drover.model.vm;

import io.drover.model.NodeId;
import java.time.Instant;

/**
 * A restart or failure of a VM on a node.
 *
 * @param at the time by the node's clock
 * @param generation the VM's generation at the time, shared by all failures during one stay on a node; 0 if unknown
 * @param isHeldUp whether the VM was kept from running by its storage or its host, which has not died for good
 */
public record VmFailure(Instant at, NodeId node, String reason, long generation, boolean isHeldUp) {
    /** Marks a failover in records and on the wire. It is part of those formats, and must not be reworded. */
    public static final String NODE_LOST = "its node was lost";

    /** Creates a failure of the VM itself. */
    public VmFailure(Instant at, NodeId node, String reason, long generation) {
        this(at, node, reason, generation, false);
    }

    /** Creates a failure with an unknown generation. */
    public VmFailure(Instant at, NodeId node, String reason) {
        this(at, node, reason, 0);
    }

    /** Creates the entry of a failover. */
    public static VmFailure failover(Instant at, NodeId lost, long generation) {
        return new VmFailure(at, lost, NODE_LOST, generation);
    }

    /** Whether the VM's node has died. */
    public boolean isFailover() {
        return reason.equals(NODE_LOST);
    }

    /** Whether the VM itself has failed. Its limits count nothing else. */
    public boolean isOwn() {
        return !isHeldUp && !isFailover();
    }
}
