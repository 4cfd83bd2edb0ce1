package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.sim.shell.Namesakes;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A node name passes to another host only once the original host runs nothing. No incarnation of a name is ever reused,
 * whatever has been removed in between.
 */
final class OneNameOneHost extends Invariant {
    private final Executions executions;
    private final Map<NodeId, Long> highest = new HashMap<>();

    OneNameOneHost(SimCluster cluster, Executions executions, Judgements judgements) {
        super("one name, one host", cluster, judgements);
        this.executions = executions;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof NodeRecord before) {
                highest.merge(before.id(), before.incarnation(), Math::max);
            }
            boolean isJoining = change.after() instanceof NodeRecord after
                    && !(change.before() instanceof NodeRecord before && before.incarnation() == after.incarnation());
            if (isJoining && change.after() instanceof NodeRecord node) {
                joined(node);
            }
        }
    }

    private void joined(NodeRecord node) {
        judges();
        long before = highest.getOrDefault(node.id(), 0L);
        if (node.incarnation() <= before) {
            broken(node.id() + " joins as incarnation " + node.incarnation() + ", and has been " + before);
        }
        if (!Namesakes.isCopy(node.home())) {
            return;
        }
        executions.all().forEach((vm, hosts) -> {
            Executions.Execution execution = hosts.get(node.id());
            if (execution != null && !execution.isUnforeseen() && executions.isLeased(vm)) {
                broken(node.home().folder() + " joins under the name of " + node.id() + ", which executes " + vm);
            }
        });
    }
}
