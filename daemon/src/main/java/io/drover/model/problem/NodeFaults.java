package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeState;
import io.drover.model.text.Summaries;
import io.drover.model.text.Words;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** Fills in the problems of nodes and of their storage, where that takes more than passing facts on. Pure. */
public final class NodeFaults {
    private NodeFaults() {}

    /** Takes how many more voters may fail, which is negative without a quorum, and the quorum's own summary. */
    public static Fault weakQuorum(int spare, List<NodeId> silent, String summary) {
        return (spare < 0 ? FaultKind.NO_QUORUM : FaultKind.QUORUM_AT_RISK)
                .about("", summary)
                .affecting(silent, List.of());
    }

    /** Returns the problem of a node that is down, quarantined or unhealthy, or whose drain has failed. */
    public static Fault ofNode(FaultKind kind, NodeId node, NodeState state, String message) {
        return kind.about(node, Words.of(state), Summaries.explained(message));
    }

    public static Fault storageLost(String share, List<NodeId> nodes, List<VmId> vms, boolean isReachedByOthers) {
        String who = isReachedByOthers || nodes.size() == 1
                ? Summaries.names(nodes)
                : "any host; no VM is moved, and the guests keep their memory";
        return FaultKind.STORAGE_LOST.about(share, who).affecting(nodes, vms);
    }

    /** Returns the news of a failover, with the host's VMs and its roles in a Windows cluster. */
    public static Fault failover(NodeId host, FailedHost now, Instant at, FailoverOutcome vms, FailoverOutcome roles) {
        // The time is part of the subject, so that each failover is told once.
        return FaultKind.FAILOVER
                .about(
                        host + "@" + at.truncatedTo(ChronoUnit.SECONDS),
                        host,
                        now.text(),
                        FailoverOutcome.text(vms, roles))
                .because(roles.starting().isEmpty() ? vms.progress() : Cause.WINDOWS_FAILOVER)
                .affecting(
                        List.of(host),
                        Stream.concat(vms.notRunning(), roles.notRunning()).toList())
                .withRemedy(now.remedy());
    }
}
