package io.drover.node.move;

import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.MoveStreams;
import io.drover.node.port.NodeObserver;

/**
 * The dependencies of moves.
 *
 * @param loop the node's loop
 * @param guests this host's hypervisor
 * @param moves the hypervisor's migration calls
 * @param streams connects to the agents on targets
 * @param log messages for operators
 * @param observer collects metrics
 * @param memoryReserve bytes never given to incoming guests
 */
public record MovePorts(
        NodeId self,
        Loop loop,
        RecordStore store,
        Guests guests,
        GuestMoves moves,
        MoveStreams streams,
        Log log,
        NodeObserver observer,
        long memoryReserve) {}
