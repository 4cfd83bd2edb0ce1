package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.SimHypervisor;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A VM never executes on two hosts at the same time. Nor is it ever only the lock of its storage that keeps it from that:
 * the lock is the second net, and a protocol that relies on it is broken. A call that hung long after it had been decided
 * upon is what the net is for. The guests of a host that wakes up after the end of its lease have to be let go of within a
 * moment.
 */
final class NeverTwo extends Invariant {
    private final Executions executions;
    private final long moment;

    /** VMs that a host which has woken up may execute beside another one, with the moment at which that began. */
    private final Map<VmId, Long> doubles = new TreeMap<>();

    NeverTwo(SimCluster cluster, Executions executions, BiConsumer<String, String> report) {
        super("never two", cluster, report);
        this.executions = executions;
        this.moment =
                cluster.terms().killTime().plus(cluster.terms().granularity()).toNanos();
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isLate) {
        Collection<Executions.Execution> all = executions.hosts(vm).values();
        if (!isExecuting || all.size() < 2) {
            return;
        }
        if (all.stream().filter(execution -> !execution.isLate()).count() > 1) {
            broken(vm + " executes on " + executions.hosts(vm).keySet());
        } else {
            doubles.put(vm, cluster.world().kernel().now());
        }
    }

    @Override
    void look(long now) {
        doubles.keySet().removeIf(vm -> executions.hosts(vm).size() < 2);
        doubles.forEach((vm, begun) -> executions.hosts(vm).forEach((host, execution) -> {
            boolean isCause = execution.why().equals(SimHypervisor.WAKES_UP) && execution.since() >= begun;
            if (isCause && now - begun > moment) {
                broken(vm + " still executes on " + host + " " + (now - execution.since()) / 1_000_000
                        + " ms after that has woken up, and on all of "
                        + executions.hosts(vm).keySet());
            }
        }));
    }

    @Override
    void refusedByLock(VmId vm, NodeId host, NodeId holder, String what, boolean isLate) {
        Executions.Execution execution = executions.hosts(vm).get(holder);
        boolean isHolderLate = execution != null && execution.isLate();
        if (execution != null
                && !isLate
                && !isHolderLate
                && executions.record(vm).isPresent()) {
            broken(vm + " executes on " + holder + ", and only its lock kept " + host + " from executing it too ("
                    + what + "); its record says "
                    + executions.record(vm).map(record -> record.phase()).orElseThrow()
                    + ", the nodes " + cluster.console().describe(holder) + " and "
                    + cluster.console().describe(host));
        }
    }
}
