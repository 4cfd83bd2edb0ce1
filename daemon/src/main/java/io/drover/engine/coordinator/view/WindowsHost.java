package io.drover.engine.coordinator.view;

import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a rolling update needs to know about one host's Windows failover cluster. Pure. */
public record WindowsHost(ClusterView view, NodeView host) {
    /**
     * Returns the Windows cluster as the host sees it now; empty if nothing says that it is in one. A host that has just
     * booted reports none, and so does one whose cluster service has been disabled. That is no proof.
     */
    public Optional<WindowsCluster> cluster() {
        return seenBy(host)
                .or(() -> isPausedForItsTurn() || isListedByOthers()
                        ? Optional.of(WindowsCluster.unknown(nameOf(host), "its agent does not report that cluster"))
                        : Optional.empty());
    }

    private boolean isPausedForItsTurn() {
        return new UpdatedHost(view, host)
                .turn()
                .filter(turn -> host.record().windowsPause().equals(Optional.of(turn.drain())))
                .isPresent();
    }

    private boolean isListedByOthers() {
        String name = nameOf(host);
        return view.nodes().values().stream()
                .flatMap(other -> seenBy(other).stream())
                .flatMap(cluster -> cluster.nodes().stream())
                .anyMatch(node -> node.name().equalsIgnoreCase(name));
    }

    /** Returns why the host is not known to take part in its Windows cluster, worded to follow "because". */
    public Optional<String> absence() {
        return cluster().flatMap(WindowsHost::absence);
    }

    private static Optional<String> absence(WindowsCluster cluster) {
        if (!cluster.trouble().isEmpty()) {
            return Optional.of("its Windows cluster does not answer on it: " + cluster.trouble());
        }
        return cluster.ownState().isOut()
                ? Optional.of("it is " + cluster.ownState().text() + " in its Windows cluster")
                : Optional.empty();
    }

    /**
     * Returns why the Windows cluster cannot spare the host for an update, worded to follow "because". Requiring all
     * nodes is stricter than Windows' dynamic quorum, and needs no calculation of it.
     */
    public Optional<String> updateHoldup() {
        return cluster()
                .flatMap(cluster -> absence(cluster)
                        .or(() -> cluster.nodes().stream()
                                .flatMap(node -> holdup(node).stream())
                                .findFirst()));
    }

    private Optional<String> holdup(WindowsCluster.Node node) {
        if (node.state().isOut()) {
            return Optional.of("node " + node.name() + " of its Windows cluster is "
                    + node.state().text());
        }
        // It may be Cluster-Aware Updating that is about to reboot that node.
        return node.state().isPaused() && !isOrWasPausedByDrover(node.name())
                ? Optional.of("node " + node.name() + " of its Windows cluster was paused outside Drover")
                : Optional.empty();
    }

    /** A node's own agent sees its resume a moment before the others do. */
    private boolean isOrWasPausedByDrover(String name) {
        return view.nodes().values().stream()
                .filter(node -> nameOf(node).equalsIgnoreCase(name))
                .anyMatch(node -> node.record().windowsPause().isPresent()
                        || seenBy(node)
                                .filter(cluster -> cluster.ownState() == WindowsNodeState.UP)
                                .isPresent());
    }

    /** Returns the roles of the host's Windows cluster that any agent reports now. One that moves may occur twice. */
    public List<WindowsCluster.Role> allRoles() {
        Optional<String> name = seenBy(host).map(WindowsCluster::name);
        return view.nodes().values().stream()
                .flatMap(node -> seenBy(node).stream())
                .filter(cluster -> name.equals(Optional.of(cluster.name())))
                .flatMap(cluster -> Stream.concat(cluster.roles().stream(), cluster.otherRoles().stream()))
                .toList();
    }

    private Optional<WindowsCluster> seenBy(NodeView node) {
        return reportedBy(node).filter(unused -> NodeStates.isHeard(node, view.now()));
    }

    private static Optional<WindowsCluster> reportedBy(NodeView node) {
        return node.report().flatMap(NodeReport::windows).map(WindowsMembership::cluster);
    }

    private static String nameOf(NodeView node) {
        return reportedBy(node)
                .map(WindowsCluster::self)
                .orElseGet(() -> node.host().computer());
    }
}
