package io.drover.sim.checks;

import io.drover.engine.coordinator.view.NodeStates;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.HealthLevel;
import io.drover.model.node.NodeState;
import io.drover.model.windows.RoleState;
import io.drover.model.windows.WindowsNodeState;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimWindowsCluster;
import io.drover.sim.world.WindowsRoles;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A failing host is paused in Windows if its roles could leave, also without VMs of Drover's own. While Windows refuses
 * that, they leave one by one. It is resumed once it is well.
 */
final class RolesAreEvacuated extends Invariant {
    private static final long SECOND = 1_000_000_000L;

    /** Longer than the cluster waits between two evacuations of one host, or before it trusts a host again. */
    private static final long LIMIT = 180 * SECOND;

    private final SimWindowsCluster windows;
    private final Map<NodeId, Long> pauseDueSince = new HashMap<>();
    private final Map<NodeId, Long> resumeDueSince = new HashMap<>();
    private final Map<NodeId, Long> moveDueSince = new HashMap<>();
    private final Map<NodeId, List<VmId>> lastRoles = new HashMap<>();
    private long lookedAt;

    RolesAreEvacuated(SimCluster cluster, Judgements judgements) {
        super("roles are evacuated", cluster, judgements);
        this.windows = cluster.world().windows();
    }

    @Override
    void poll(long now) {
        if (now - lookedAt < SECOND) {
            return;
        }
        lookedAt = now;
        for (NodeId node : windows.nodes()) {
            if (isOverdue(pauseDueSince, node, isPauseDue(node)) || isOverdue(moveDueSince, node, isMoveDue(node))) {
                broken(node + " is failing, and keeps the roles "
                        + windows.roles().on(node));
            } else if (isOverdue(resumeDueSince, node, isResumeDue(node))) {
                broken(node + " is well and in service, and Drover's pause still stands in Windows");
            }
        }
    }

    private boolean isOverdue(Map<NodeId, Long> dueSince, NodeId node, boolean isDue) {
        if (!isDue) {
            dueSince.remove(node);
            return false;
        }
        judges();
        return lookedAt - dueSince.computeIfAbsent(node, _ -> lookedAt) > LIMIT;
    }

    private boolean isPauseDue(NodeId node) {
        return windows.pauseRefusal(node).isEmpty() && isToBeEmptied(node);
    }

    /** Each role that leaves gives the next its own time. */
    private boolean isMoveDue(NodeId node) {
        List<VmId> roles = windows.roles().on(node);
        return roles.equals(lastRoles.put(node, roles))
                && isToBeEmptied(node)
                && windows.state(node) == WindowsNodeState.UP
                && roles.stream().allMatch(role -> windows.roles().state(role) != RoleState.PENDING)
                && roles.stream().anyMatch(role -> canMove(role, node));
    }

    private boolean canMove(VmId role, NodeId node) {
        return windows.roles().state(role) == RoleState.ONLINE
                && windows.roles().migrations(role) == WindowsRoles.Outcome.WORKS
                && windows.nodes().stream()
                        .anyMatch(
                                other -> !other.equals(node) && windows.roles().fits(role, other));
    }

    private boolean isToBeEmptied(NodeId node) {
        return cluster.machine(node).health().compareTo(HealthLevel.CRITICAL) >= 0
                && windows.pause(node).isEmpty()
                && !windows.roles().on(node).isEmpty()
                && isManaged(node)
                && windows.nodes().stream().filter(other -> !other.equals(node)).allMatch(this::isWell)
                && windows.nodes().stream().anyMatch(other -> !other.equals(node) && windows.takesRoles(other));
    }

    private boolean isResumeDue(NodeId node) {
        return windows.pause(node).filter(SimWindowsCluster.Pause::isByDrover).isPresent() && isWell(node);
    }

    private boolean isWell(NodeId node) {
        return !cluster.machine(node).isFailing()
                && isManaged(node)
                && cluster.coordinator()
                        .flatMap(SimAgent::lastView)
                        .filter(view -> view.node(node)
                                .filter(found -> NodeStates.of(found, view) == NodeState.UP)
                                .isPresent())
                        .isPresent();
    }

    /** Returns whether an armed cluster can give orders to a node, and Windows answers there. */
    private boolean isManaged(NodeId node) {
        return windows.answersOn(node)
                && cluster.isRenewing(node)
                && cluster.coordinator()
                        .flatMap(SimAgent::lastView)
                        .filter(view -> view.settings().failover().enabled()
                                && view.clusterStop().isEmpty())
                        .isPresent();
    }
}
