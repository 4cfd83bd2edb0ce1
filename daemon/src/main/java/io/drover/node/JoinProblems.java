package io.drover.node;

import io.drover.coordination.Candidate;
import io.drover.model.Limits;
import io.drover.model.node.LiveNode;
import io.drover.model.problem.ErrorKind;
import io.drover.model.problem.RequestError;
import io.drover.model.remedy.Remedy;
import java.util.List;
import java.util.stream.Collectors;

/** Explains why a node cannot join and what to do about it. */
final class JoinProblems {
    private JoinProblems() {}

    static RequestError of(Identity self, Candidate.Entry.Refused refused) {
        String what = "this host does not join the cluster as " + self.id();
        String place = refused.grpcAddress().isEmpty() ? "" : " at " + refused.grpcAddress();
        return switch (refused.why()) {
            case OTHER_IS_ALIVE ->
                RequestError.of(
                        ErrorKind.REFUSED,
                        what,
                        "another agent of that name is running" + place,
                        "give this host a name of its own: 'node' in its configuration",
                        "stop the agent" + place + " first, if this host is to take its place");
            case OTHER_MAY_BE_ALIVE ->
                RequestError.of(
                        ErrorKind.REFUSED,
                        what,
                        "another host had that name last" + place
                                + ", and that host is not fenced yet, still owns VMs, or has a vote that the quorum"
                                + " needs",
                        "wait: the cluster fences that host automatically ('drover node show " + self.id() + "')",
                        "drover node confirm-dead " + self.id() + " --reason TEXT, if that host is permanently off; add"
                                + " --force if the node's fencing device or address is this host's",
                        "otherwise, give this host a name of its own",
                        "add the line 'replaces: " + refused.folder() + "' to "
                                + self.folder().file()
                                + " and start this agent again, if that host is permanently off and no node is left to"
                                + " coordinate");
            case CLUSTER_IS_FULL ->
                RequestError.of(
                        ErrorKind.REFUSED,
                        what,
                        "the cluster has reached its limit of " + Limits.NODES + " nodes",
                        "evict a node that is gone with 'drover node evict'",
                        "join another cluster");
            case REMOVED ->
                RequestError.of(
                        ErrorKind.REFUSED,
                        what,
                        "there is no such node in its cluster, and the configuration says "
                                + self.folder().configured().orElse("otherwise"),
                        "delete " + self.folder().file() + " and start the agent again: it joins under the new name");
        };
    }

    static RequestError besideOlderAgents(Identity self, List<LiveNode> older) {
        String agents = older.stream()
                .map(agent -> agent.id() + " (" + agent.version() + ")")
                .collect(Collectors.joining(", "));
        return RequestError.of(
                ErrorKind.REFUSED,
                "this host does not join the cluster as " + self.id(),
                "this version works only beside release 0.8, and these agents are older: " + agents,
                "to keep the VMs running, install release 0.8 on every node, as its changelog says, and then install this version",
                "stop all agents, and install this version on every node");
    }

    /** Formats the problem as one log line. */
    static String line(RequestError problem) {
        return "does not join: " + problem.why() + "; to do: "
                + problem.remedies().stream().map(Remedy::withoutActions).collect(Collectors.joining("; or: "));
    }
}
