package io.drover.node.guests;

import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.NodeObserver;

/**
 * The guest keeper's dependencies.
 *
 * @param loop the node's loop
 * @param guests this host's hypervisor
 * @param moves the hypervisor's migration calls
 * @param log messages for operators
 * @param observer collects metrics
 */
public record KeeperPorts(
        NodeId self, Loop loop, RecordStore store, Guests guests, GuestMoves moves, Log log, NodeObserver observer) {}
