package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.engine.coordinator.view.NodeView;
import io.drover.engine.coordinator.view.WindowsClusters;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.problem.FailoverOutcome;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsCluster;
import io.drover.model.windows.WindowsNotes.NotedRole;
import io.drover.model.windows.WindowsNotes.RoleLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says what a Windows failover cluster is doing with its roles. Pure. */
final class RoleStates {
    /** Windows waits four minutes for an isolated node by default, and then has to start the VMs. */
    static final Duration FAILOVER_MAX = Duration.ofMinutes(5);

    private RoleStates() {}

    /** Returns what has become of the roles that went down with a host. One that has come back stays so, whatever happens to it later. */
    static FailoverOutcome outcome(NodeView host, RoleLoss loss, ClusterView view, WindowsClusters windows) {
        SortedMap<NodeId, List<VmId>> restarted = new TreeMap<>();
        List<VmId> starting = new ArrayList<>();
        List<VmId> down = new ArrayList<>();
        List<VmId> unknown = new ArrayList<>();
        boolean isDue = view.now().isBefore(loss.at().plus(FAILOVER_MAX))
                && (!loss.isNodeOut() || windows.hasOtherNodeUp(host));
        for (NotedRole noted :
                loss.all().sorted(Comparator.comparing(NotedRole::vm)).toList()) {
            Optional<WindowsCluster.Role> role = windows.role(noted, host);
            Optional<NodeId> target = Optional.ofNullable(loss.backOn().get(noted.group()))
                    .or(() -> role.flatMap(windows::runsOn).map(NodeView::id));
            boolean isGivenUp = role.filter(
                            found -> found.state() == RoleState.FAILED || windows.isStoppedOnPurpose(found))
                    .isPresent();
            List<VmId> list;
            if (target.isPresent()) {
                list = restarted.computeIfAbsent(target.get(), _ -> new ArrayList<>());
            } else if (isGivenUp) {
                list = down;
            } else if (loss.back().contains(noted)
                    || windows.of(host).isEmpty()
                    || role.filter(windows::isBeyondAgents).isPresent()) {
                list = unknown;
            } else if (isDue) {
                list = starting;
            } else {
                list = role.isEmpty() && windows.mayRunUnseen() ? unknown : down;
            }
            list.add(noted.vm());
        }
        // The VMs of an isolated node may leave one by one.
        if (loss.isNodeOut()) {
            host.record().windows().roles().forEach(role -> (isDue ? starting : unknown).add(role.vm()));
        }
        return new FailoverOutcome(restarted, starting, down, unknown);
    }

    /** Explains a monitored role that has no host on record, or one that does not answer. */
    static String message(VmId vm, WindowsClusters windows) {
        return windows.role(vm)
                .map(role -> message(role, windows))
                .orElse("no host reports it; see its state in Failover Cluster Manager");
    }

    private static String message(WindowsCluster.Role role, WindowsClusters windows) {
        if (windows.isStranded(role) && role.state() != RoleState.FAILED) {
            return role.owner() + " is out of its Windows cluster"
                    + (role.state() == RoleState.OFFLINE ? "" : ", which fails the role over");
        }
        return role.state() == RoleState.UNKNOWN
                ? "it was last seen on " + role.owner() + ", which its Windows cluster still counts on"
                : "its Windows cluster reports it as " + role.state().text() + " on " + role.owner()
                        + (windows.isBeyondAgents(role) ? ", which has no agent" : "");
    }
}
