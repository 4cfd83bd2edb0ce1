package io.drover.engine.coordinator.view;

import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a rolling update needs to know about one host's Windows failover cluster. Reasons are worded to follow "because".
 * Pure.
 *
 * @param windows made from the same view
 */
public record WindowsHost(ClusterView view, WindowsClusters windows, NodeView host) {
    public WindowsHost(ClusterView view, NodeView host) {
        this(view, new WindowsClusters(view), host);
    }

    /**
     * Returns the Windows cluster as the host sees it now; empty if nothing says that it is in one. A host that has just
     * booted reports none, and so does one whose cluster service has been disabled. That is no proof.
     */
    public Optional<WindowsCluster> cluster() {
        boolean isMember = WindowsClusters.isMember(host) || windows.of(host).isPresent() || isPausedForItsTurn();
        return host.report()
                .flatMap(NodeReport::windows)
                .map(WindowsMembership::cluster)
                .filter(_ -> NodeStates.isHeard(host, view.now()))
                .or(() -> isMember
                        ? Optional.of(
                                WindowsCluster.unknown(WindowsClusters.nameOf(host), "its agent does not report it"))
                        : Optional.empty());
    }

    private boolean isPausedForItsTurn() {
        return new UpdatedHost(view, host)
                .turn()
                .filter(turn -> host.record().windowsPause().equals(Optional.of(turn.drain())))
                .isPresent();
    }

    /** Returns why the host is not known to take part in its Windows cluster, by its own word and that of the others. */
    public Optional<String> absence() {
        return windows.stateOf(host)
                .filter(WindowsNodeState::isOut)
                .map(state -> "it is " + state.text() + " in its Windows cluster")
                .or(() -> cluster()
                        .filter(cluster -> cluster.ownState().isOut())
                        .map(cluster -> "its Windows cluster does not answer on it"
                                + (cluster.trouble().isEmpty() ? "" : ": " + cluster.trouble())));
    }

    /** Returns why the Windows cluster cannot spare the host for an update. */
    public Optional<String> updateHoldup() {
        return new WindowsTurn(this).holdup();
    }

    /** Returns the other hosts of its Windows cluster. */
    public Stream<NodeView> others() {
        return windows.of(host).stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .flatMap(node -> windows.host(node.name()).stream())
                .filter(other -> !other.id().equals(host.id()));
    }

    /** Returns all known roles of the host's Windows cluster. */
    public List<WindowsCluster.Role> allRoles() {
        return windows.of(host).map(WindowsCluster::roles).orElse(List.of());
    }
}
