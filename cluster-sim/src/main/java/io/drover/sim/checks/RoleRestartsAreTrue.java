package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.windows.WindowsNotes;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.SimWindowsCluster;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A role is recorded as restarted, which events, incidents and notifications repeat, only if its guest has been. */
final class RoleRestartsAreTrue extends Invariant {
    private final SimWindowsCluster windows;

    /** The roles that each node's record has as restarted. */
    private final Map<NodeId, List<WindowsNotes.NotedRole>> restarted = new HashMap<>();

    RoleRestartsAreTrue(SimCluster cluster, Judgements judgements) {
        super("restarts of roles are true", cluster, judgements);
        this.windows = cluster.world().windows();
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof NodeRecord node) {
                List<WindowsNotes.NotedRole> back =
                        node.windows().loss().map(WindowsNotes.RoleLoss::back).orElse(List.of());
                List<WindowsNotes.NotedRole> before = restarted.getOrDefault(node.id(), List.of());
                restarted.put(node.id(), back);
                back.stream().filter(role -> !before.contains(role)).forEach(role -> judge(role.vm(), node.id()));
            }
        }
    }

    private void judge(VmId role, NodeId node) {
        judges();
        Duration history = Duration.ofNanos(cluster.world().kernel().now());
        if (windows.roles()
                .uptime(role)
                .filter(time -> time.compareTo(history) > 0)
                .isPresent()) {
            broken("the role " + role + " is said to have restarted after it left " + node + ", and has never stopped");
        }
    }
}
