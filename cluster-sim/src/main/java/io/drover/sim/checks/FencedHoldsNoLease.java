package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.FencingState;
import io.drover.model.LeaseState;
import io.drover.model.NodeRecord;
import io.drover.sim.shell.SimAgent;
import io.drover.sim.shell.SimCluster;
import java.util.Optional;
import java.util.function.BiConsumer;

/** An incarnation recorded as fenced never holds a lease again, whatever happens to its voters. */
final class FencedHoldsNoLease extends Invariant {
    FencedHoldsNoLease(SimCluster cluster, BiConsumer<String, String> report) {
        super("fenced holds no lease", cluster, report);
    }

    @Override
    void look(long now) {
        for (SimAgent agent : cluster.agents()) {
            if (agent.leaseState() != LeaseState.HELD) {
                continue;
            }
            Optional<NodeRecord> record = cluster.world()
                    .ensemble()
                    .truth(RecordKey.of(agent.machine().id()));
            if (record.filter(
                            node -> node.fencing() == FencingState.FENCED && node.incarnation() == agent.incarnation())
                    .isPresent()) {
                broken(cluster.console().describe(agent.machine().id()) + " ("
                        + record.get().fencingProof() + ")");
            }
        }
    }
}
