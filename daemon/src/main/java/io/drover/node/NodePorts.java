package io.drover.node;

import io.drover.coordination.Coordination;
import io.drover.node.port.AgentParts;
import io.drover.node.port.GuestMoves;
import io.drover.node.port.Guests;
import io.drover.node.port.HostProbes;
import io.drover.node.port.Log;
import io.drover.node.port.Loop;
import io.drover.node.port.MoveStreams;
import io.drover.node.port.NodeObserver;
import io.drover.node.port.Power;
import io.drover.node.port.ReportLine;

/**
 * A node's dependencies.
 *
 * @param loop the node's loop; the lease has its own
 * @param coordination records, leadership and membership
 * @param guests this host's hypervisor
 * @param moves the hypervisor's migration calls
 * @param streams connects to the agents on migration targets
 * @param reports sends reports to the coordinator
 * @param power the fencing devices of other nodes
 * @param hosts observes other hosts without their agents
 * @param parts the rest of this agent
 * @param log messages for operators
 * @param observer collects metrics
 */
public record NodePorts(
        Loop loop,
        Coordination coordination,
        Guests guests,
        GuestMoves moves,
        MoveStreams streams,
        ReportLine reports,
        Power power,
        HostProbes hosts,
        AgentParts parts,
        Log log,
        NodeObserver observer) {}
