package io.drover.engine.coordinator.view;

import io.drover.model.report.NodeReport;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsMembership;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsNotes;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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

    /**
     * Returns the groups of the roles that have gone down with another node since a time.
     */
    public Set<String> rolesLostSince(Instant time) {
        Set<String> groups = new HashSet<>();
        for (NodeView other : others().toList()) {
            lossSince(time, other).stream()
                    .flatMap(WindowsNotes.RoleLoss::all)
                    .forEach(role -> groups.add(role.group()));
            // The loss is stored a moment after Windows reports it.
            if (windows.stateOf(other).filter(WindowsNodeState::isOut).isPresent()) {
                other.record().windows().roles().forEach(role -> groups.add(role.group()));
            }
        }
        return groups;
    }

    /** Returns the other hosts of its Windows cluster. */
    public Stream<NodeView> others() {
        return windows.of(host).stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .flatMap(node -> windows.host(node.name()).stream())
                .filter(other -> !other.id().equals(host.id()));
    }

    /**
     * Returns whether another host has booted without a coordinator seeing it fail, as when one of two hosts loses its
     * power. Any role may then have failed over.
     *
     * @param bootIds those that the others had at that time; empty if they are unknown
     */
    public boolean hasUnseenRebootSince(Instant time, List<String> bootIds) {
        return !bootIds.isEmpty()
                && others().filter(other -> lossSince(time, other).isEmpty())
                        .flatMap(other -> other.live().stream())
                        .anyMatch(live -> !bootIds.contains(live.bootId()));
    }

    private static Optional<WindowsNotes.RoleLoss> lossSince(Instant time, NodeView node) {
        return node.record().windows().loss().filter(loss -> loss.at().isAfter(time));
    }

    /** Returns all known roles of the host's Windows cluster. */
    public List<WindowsCluster.Role> allRoles() {
        return windows.of(host).map(WindowsCluster::roles).orElse(List.of());
    }
}
