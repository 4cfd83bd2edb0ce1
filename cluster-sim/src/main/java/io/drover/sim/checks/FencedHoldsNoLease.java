package io.drover.sim.checks;

import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.LeaseState;
import io.drover.model.node.NodeRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** An incarnation recorded as fenced never holds a lease again, whatever happens to its voters. */
final class FencedHoldsNoLease extends Invariant {
    private final Map<NodeId, NodeRecord> fenced = new TreeMap<>();

    FencedHoldsNoLease(SimCluster cluster, Judgements judgements) {
        super("fenced holds no lease", cluster, judgements);
        cluster.world().ensemble().truth(RecordKind.NODES).forEach(this::note);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof NodeRecord node) {
                fenced.remove(node.id());
            }
            if (change.after() instanceof NodeRecord node) {
                note(node);
            }
        }
    }

    private void note(NodeRecord node) {
        if (node.fencing() == FencingState.FENCED) {
            judges();
            fenced.put(node.id(), node);
        }
    }

    @Override
    void poll(long now) {
        for (NodeRecord node : fenced.values()) {
            if (cluster.agent(node.id())
                    .filter(agent -> agent.incarnation() == node.incarnation() && agent.leaseState() == LeaseState.HELD)
                    .isPresent()) {
                broken(cluster.console().describe(node.id()) + " (" + node.fencingProof() + ")");
            }
        }
    }
}
