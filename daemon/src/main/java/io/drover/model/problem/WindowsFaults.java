package io.drover.model.problem;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.remedy.Remedy;
import io.drover.model.text.Printable;
import io.drover.model.text.ShellWords;
import io.drover.model.text.Summaries;
import io.drover.model.windows.PartLabels;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsNotes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds and words what is wrong in a Windows failover cluster. An offline role, a redirected volume and a paused node are
 * normal. Pure.
 */
public final class WindowsFaults {
    private WindowsFaults() {}

    /** Returns the fault of a node that is out. It affects the roles that the node still has, and names them. */
    public static Fault nodeOut(WindowsCluster cluster, WindowsCluster.Node node) {
        List<VmId> stranded = roles(cluster)
                .filter(role -> role.owner().equalsIgnoreCase(node.name()) && role.state() != RoleState.OFFLINE)
                .map(WindowsCluster.Role::vm)
                .toList();
        String state = node.state() == WindowsNodeState.UNKNOWN
                ? "being in an unknown state"
                : node.state().text();
        boolean isQuarantined = node.state() == WindowsNodeState.QUARANTINED;
        String owed = isQuarantined ? ", and has yet to move " : ", and has not failed over ";
        String text = "the Windows cluster " + cluster.name() + " reports node " + node.name() + " as " + state
                + (stranded.isEmpty() ? "" : owed + Summaries.names(stranded));
        return fault(
                        cluster,
                        PartLabels.node(node.name()),
                        isQuarantined ? Cause.WINDOWS_QUARANTINE : Cause.WINDOWS_NODE_OUT,
                        text)
                .affecting(List.of(), stranded)
                .withRemedy(remedy(node.state()));
    }

    /** Returns the fault of a node that takes part in its cluster, and has no agent. It affects the node's roles. */
    public static Fault withoutAgent(WindowsCluster cluster, WindowsCluster.Node node) {
        List<VmId> roles = roles(cluster)
                .filter(role -> role.owner().equalsIgnoreCase(node.name()))
                .map(WindowsCluster.Role::vm)
                .toList();
        String text = "node " + node.name() + " of the Windows cluster " + cluster.name()
                + " has no agent, so Drover neither watches nor patches it"
                + (roles.isEmpty() ? "" : "; it has " + Summaries.names(roles))
                + (node.state().isPaused() ? "; " + staysPaused(node.name()) : "");
        return fault(cluster, PartLabels.node(node.name()), Cause.NO_AGENT, text)
                .affecting(List.of(), roles)
                .withRemedy(FaultRemedy.INSTALL_AGENT)
                .withToDo(FaultRemedies.join(node.name().toLowerCase(Locale.ROOT)));
    }

    /** Says how to lift the pause of a node that no agent will resume. */
    public static String staysPaused(String node) {
        return node + " stays paused in its Windows cluster until you run: Resume-ClusterNode -Name " + node;
    }

    /** Names the nodes that a rolling update leaves out; empty if there are none. */
    public static Optional<String> notPatched(List<String> withoutAgent) {
        return Optional.of(withoutAgent)
                .filter(nodes -> !nodes.isEmpty())
                .map(nodes -> "not patched, for lack of an agent: " + Printable.line(String.join(", ", nodes)));
    }

    /** Returns what brings back a node that is out. */
    public static FaultRemedy remedy(WindowsNodeState state) {
        return switch (state) {
            case QUARANTINED -> FaultRemedy.CLEAR_WINDOWS_QUARANTINE;
            case ISOLATED -> FaultRemedy.RECONNECT_WINDOWS_NODE;
            default -> FaultRemedy.CHECK_WINDOWS_NODE;
        };
    }

    /** Explains the lack of a coordinator by the nodes that their Windows cluster counts as out. */
    public static Fault withoutCoordinator(Fault known, List<NodeId> out) {
        String text = "there is no coordinator while " + Summaries.names(out) + (out.size() == 1 ? " is" : " are")
                + " away: Windows still fails its roles over, but Drover can start no failover, drain or update";
        return FaultKind.NO_COORDINATOR
                .about(known.subject(), text)
                .because(Cause.NO_ZOOKEEPER)
                .affecting(out, List.of());
    }

    /** Returns the faults of the roles that have failed. */
    public static List<Fault> ofRoles(WindowsCluster cluster) {
        return roles(cluster)
                .filter(role -> role.state() == RoleState.FAILED)
                .map(role -> fault(
                                cluster,
                                PartLabels.role(role.group()),
                                Cause.ROLE_FAILED,
                                "the Windows cluster " + cluster.name() + " could not keep " + role.name()
                                        + " running on " + role.owner())
                        .affecting(List.of(), List.of(role.vm()))
                        .withRemedy(FaultRemedy.START_ROLE))
                .toList();
    }

    private static Stream<WindowsCluster.Role> roles(WindowsCluster cluster) {
        return Stream.concat(cluster.roles().stream(), cluster.otherRoles().stream());
    }

    static Fault fault(WindowsCluster cluster, String part, Cause cause, String text) {
        return FaultKind.WINDOWS_CLUSTER_DEGRADED
                .about(PartLabels.subject(part, cluster), Printable.line(text))
                .because(cause);
    }

    /** Returns the title of a number of such faults that are alike. */
    static String title(Fault lead, int count) {
        return switch (lead.cause()) {
            case ROLE_FAILED ->
                count == 1 ? "The " + lead.subject() + " has failed" : count + " Windows roles have failed";
            case NO_AGENT ->
                count == 1 ? "The Windows " + lead.subject() + " has no agent" : count + " Windows nodes have no agent";
            case WINDOWS_QUARANTINE -> "The Windows " + lead.subject() + " is quarantined";
            case VOLUME_WITHOUT_ACCESS -> "The " + lead.subject() + " is inaccessible";
            default -> SignalFaults.title(lead).orElse("The Windows " + lead.subject() + " is out of its cluster");
        };
    }

    /** Returns the fault of a host on which the Windows cluster has stopped, while no role runs anywhere. */
    public static Fault stopped(NodeId host, String trouble, List<VmId> roles) {
        return FaultKind.WINDOWS_CLUSTER
                .about(
                        host.value(),
                        "has stopped on " + host + ", and all roles are off; it may have lost its quorum: " + trouble)
                .because(Cause.WINDOWS_STOPPED)
                .affecting(List.of(), roles)
                .withToDo(Remedy.of(
                        "start the nodes that are down, or repair the witness; if neither is possible, run on " + host
                                + ": Start-ClusterNode -ForceQuorum"));
    }

    public static Fault windowsClusterSilent(NodeId node, String trouble) {
        return windowsCluster(node, "does not answer: " + trouble);
    }

    public static Fault windowsNodePaused(NodeId node, String cmdlet) {
        return windowsCluster(node, "has not resumed it; run: " + cmdlet);
    }

    /** Returns the problem that a role does not run again, which Drover has stopped for a drain of the node. */
    public static Fault roleNotBack(NodeId node, WindowsNotes.NotedRole role, String why) {
        return windowsCluster(
                        node,
                        "has not started " + role.vm() + ", which Drover stopped for a drain (" + why
                                + "); run: Start-ClusterGroup " + ShellWords.powerShell(role.group()))
                .affecting(List.of(node), List.of(role.vm()));
    }

    private static Fault windowsCluster(NodeId node, String what) {
        return FaultKind.WINDOWS_CLUSTER.about(node, "of node " + node + " " + what);
    }
}
