package io.drover.sim.checks;

import io.drover.engine.guard.Deadlines;
import io.drover.model.ClusterSettings;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * A guest begins to execute only on a node whose lease has not ended, and none executes longer than the time for the
 * hardest kill after its node's lease has ended.
 */
final class OnlyWithLease extends Invariant {
    private final Executions executions;
    private final long killTime;

    /** When a node was last found to hold a lease, by the simulation's time. */
    private final Map<NodeId, Long> lastHeld = new HashMap<>();

    /** The latest end that a node has counted on since its host was started, by its own clock. */
    private final Map<NodeId, Long> latestEnds = new HashMap<>();

    private boolean areLengthsChanged;

    OnlyWithLease(SimCluster cluster, Executions executions, BiConsumer<String, String> report) {
        super("only with a lease", cluster, report);
        this.executions = executions;
        this.killTime =
                cluster.terms().killTime().plus(cluster.terms().granularity()).toNanos();
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isLate) {
        if (isExecuting && !isLate && executions.record(vm).isPresent()) {
            long over = Math.min(over(host), promisesOver(host));
            if (over > killTime) {
                broken(vm + " begins on " + host + " (" + why + "), whose lease ended " + over / 1_000_000 + " ms ago");
            }
        }
    }

    /**
     * How long ago the promises ended that a node had before leases became shorter. A call to start a guest may be under way
     * when the node learns of that; nobody else may start the guest before those promises have ended.
     */
    private long promisesOver(NodeId host) {
        Long end = latestEnds.get(host);
        return areLengthsChanged && end != null ? cluster.machine(host).clock().read() - end : Long.MAX_VALUE;
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            areLengthsChanged |= change.before() instanceof ClusterSettings before
                    && change.after() instanceof ClusterSettings after
                    && !before.lease().equals(after.lease());
        }
    }

    @Override
    void look(long now) {
        // Also of hosts that execute nothing yet: what changes later is compared with this.
        boolean isAnyOver = false;
        for (Machine machine : cluster.world().machines()) {
            isAnyOver |= over(machine.id()) > killTime;
        }
        if (!isAnyOver) {
            return;
        }
        executions
                .all()
                .forEach((vm, hosts) -> hosts.forEach((host, execution) -> {
                    long sinceBegun = now - execution.since();
                    if (over(host) > killTime
                            && sinceBegun > killTime
                            && executions.record(vm).isPresent()) {
                        broken(vm + " executes on " + host + ", whose lease ended " + over(host) / 1_000_000
                                + " ms ago");
                    }
                }));
    }

    /**
     * How long ago a node's lease ended, by its own clock; negative if it has not. A node may find that its lease ends earlier
     * than it thought, because leases are shorter now or because it needs longer to let go of its guests. It can only let go
     * from then on, and the promises themselves live for longer.
     */
    private long over(NodeId host) {
        Machine machine = cluster.machine(host);
        Optional<Long> killAt = machine.latestDeadlines().map(Deadlines::killAt);
        if (killAt.isEmpty()) {
            latestEnds.remove(host);
            return Long.MAX_VALUE;
        }
        latestEnds.merge(host, killAt.get(), Math::max);
        if (areLengthsChanged && machine.page().read().isEmpty()) {
            // Its disk is lost, and the guard may have had no time to learn of the shorter lease.
            return Long.MIN_VALUE;
        }
        long now = cluster.world().kernel().now();
        long over = machine.clock().read() - killAt.get();
        if (over < 0) {
            lastHeld.put(host, now);
            return over;
        }
        return Math.min(over, now - lastHeld.getOrDefault(host, now - over));
    }
}
