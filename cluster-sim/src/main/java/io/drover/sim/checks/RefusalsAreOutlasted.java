package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.update.RollingUpdate;
import io.drover.model.windows.WindowsOrder;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** If nothing else goes wrong, no host fails because Windows refuses its pause for less than the update's limit. */
final class RefusalsAreOutlasted extends Invariant {
    /** The time for one more attempt, in nanoseconds. */
    private static final long NEXT_ATTEMPT = 45_000_000_000L;

    /** The nodes whose latest pause was refused. */
    private final Set<NodeId> refused = new HashSet<>();

    private long begunAt;

    RefusalsAreOutlasted(SimCluster cluster, Judgements judgements) {
        super("refusals are outlasted", cluster, judgements);
        cluster.world().windows().listen(this::ordered);
    }

    private void ordered(NodeId node, WindowsOrder order, boolean isRefused) {
        if (isRefused) {
            judges();
            refused.add(node);
        } else if (order.failback().isEmpty()) {
            refused.remove(node);
        }
    }

    @Override
    void turnBegins(NodeId host) {
        refused.remove(host);
        begunAt = cluster.world().kernel().now();
    }

    @Override
    void turnEnds(NodeId host, Optional<RollingUpdate.Setback> setback) {
        if (refused.remove(host)
                && setback.isPresent()
                && cluster.updates().firstFaultAt() > cluster.world().kernel().now()) {
            long end = cluster.world().windows().storage().repairEndsAt();
            if (end + NEXT_ATTEMPT
                    < begunAt + cluster.updates().terms().orElseThrow().limit().toNanos()) {
                broken(host + " has failed, although the storage repair ends at " + Journal.seconds(end) + ": "
                        + setback.get().why());
            }
        }
    }
}
