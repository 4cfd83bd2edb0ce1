package io.drover.engine.coordinator.failover;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.node.NodeMode;
import io.drover.model.windows.WindowsCluster.Role;
import io.drover.model.windows.WindowsNodeState;
import io.drover.model.windows.WindowsNotes;
import io.drover.model.windows.WindowsNotes.AwayRole;
import io.drover.model.windows.WindowsNotes.NotedRole;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers the roles that had to leave a host, so that a later failback can bring them home. A role that somebody moves
 * between hosts that are in service has a new home. Pure.
 *
 * @param windows made from the same view
 */
record AwayRoles(ClusterView view, WindowsClusters windows) {
    /** Returns the roles that are away from a host, given those that it runs now. */
    List<AwayRole> of(NodeView host, List<NotedRole> running) {
        WindowsNotes before = host.record().windows();
        Stream<AwayRole> leaving = before.roles().stream()
                .filter(role -> !has(before.away(), role.group()) && isLosingRoles(host))
                .map(role -> new AwayRole(role, ""));
        return Stream.concat(before.away().stream(), leaving)
                .filter(away -> running.stream()
                        .noneMatch(role -> role.group().equals(away.role().group())))
                .flatMap(away -> followed(away, host).stream())
                .sorted(Comparator.comparing(away -> away.role().group()))
                .toList();
    }

    private Optional<AwayRole> followed(AwayRole away, NodeView home) {
        Optional<String> owner = windows.role(away.role(), home).map(Role::owner);
        if (owner.isEmpty()) {
            boolean isDeleted = !away.node().isEmpty() && windows.of(home).isPresent() && !windows.mayRunUnseen();
            return isDeleted && isSettled(away.node()) ? Optional.empty() : Optional.of(away);
        } else if (owner.get().equalsIgnoreCase(WindowsClusters.nameOf(home))
                || owner.get().equalsIgnoreCase(away.node())) {
            return Optional.of(away);
        }
        boolean isReturning = windows.host(owner.get())
                .filter(host -> has(host.record().windows().away(), away.role().group()))
                .isPresent();
        return away.node().isEmpty() || isReturning || !isSettled(away.node())
                ? Optional.of(new AwayRole(away.role(), owner.get()))
                : Optional.empty();
    }

    private boolean isSettled(String node) {
        return windows.host(node).filter(host -> !isLosingRoles(host)).isPresent();
    }

    /** A host that has restarted since its roles were noted may have been down while there was no coordinator. */
    private boolean isLosingRoles(NodeView host) {
        return !windows.stateOf(host).equals(Optional.of(WindowsNodeState.UP))
                || WindowsClusters.answerOf(host, view).isEmpty()
                || host.record().mode() != NodeMode.ACTIVE
                || host.record().windowsPause().isPresent()
                || host.record().windows().incarnation() != host.record().incarnation();
    }

    private static boolean has(List<AwayRole> roles, String group) {
        return roles.stream().anyMatch(away -> away.role().group().equals(group));
    }
}
