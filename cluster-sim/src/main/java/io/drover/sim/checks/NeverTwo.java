package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.GuestFaults;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * A VM never runs on two hosts at once, and its storage lock is never the only thing preventing that. The lock is a
 * safety net for calls that hang long after they were decided on; a protocol that relies on it is broken. A host that
 * wakes up after its lease has expired must pause or turn off its guests promptly. Any other second
 * instance must end soon after the cluster can see both.
 */
final class NeverTwo extends Invariant {
    /** For the finder to report its guest, the owner to answer, and the finder to turn the guest off. */
    private static final long SETTLED_WITHIN = 30_000_000_000L;

    private final Executions executions;
    private final long moment;

    /** VMs that may be running on both a woken host and another one, with the time the overlap began. */
    private final Map<VmId, Long> doubles = new TreeMap<>();

    /** When the cluster was last unable to end such an overlap. */
    private final Map<VmId, Long> hiddenAt = new TreeMap<>();

    NeverTwo(SimCluster cluster, Executions executions, Judgements judgements) {
        super("never two", cluster, judgements);
        this.executions = executions;
        this.moment =
                cluster.terms().killTime().plus(cluster.terms().granularity()).toNanos();
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        Collection<Executions.Execution> all = executions.hosts(vm).values();
        if (isExecuting && !isUnforeseen) {
            judges();
        }
        if (!isExecuting || all.size() < 2) {
            return;
        }
        if (all.stream().filter(execution -> !execution.isUnforeseen()).count() > 1) {
            broken(vm + " executes on " + executions.hosts(vm).keySet());
        } else {
            doubles.put(vm, cluster.world().kernel().now());
        }
    }

    @Override
    void poll(long now) {
        doubles.keySet().removeIf(vm -> executions.hosts(vm).size() < 2);
        hiddenAt.keySet().retainAll(doubles.keySet());
        doubles.forEach((vm, begun) -> {
            if (!canBeSettled(vm)) {
                hiddenAt.put(vm, now);
            } else if (now - Math.max(begun, hiddenAt.getOrDefault(vm, begun)) > SETTLED_WITHIN) {
                broken(vm + " still executes on " + executions.hosts(vm).keySet() + ", although the cluster sees both");
            }
        });
        doubles.forEach((vm, begun) -> executions.hosts(vm).forEach((host, execution) -> {
            boolean isCause =
                    execution.why() == GuestEvent.WAKES_UP && execution.since() >= begun && !isOwnerWithLease(vm, host);
            if (isCause
                    && now - begun > moment
                    && !excuses(Excuse.UNGUARDED, cluster.machine(host).isUnguarded())) {
                broken(vm + " still executes on " + host + " " + (now - execution.since()) / 1_000_000
                        + " ms after that has woken up, and on all of "
                        + executions.hosts(vm).keySet());
            }
        }));
    }

    /** Such a host is right to go on when it wakes. Whatever else runs its VM has done so before. */
    private boolean isOwnerWithLease(VmId vm, NodeId host) {
        return OnlyWithLease.over(cluster.machine(host)) < 0
                && executions
                        .record(vm)
                        .filter(record -> record.phase().nodes().contains(host))
                        .isPresent();
    }

    private boolean canBeSettled(VmId vm) {
        return executions.isLeased(vm)
                && cluster.coordinator().isPresent()
                && !cluster.world().faults().mayFail(vm, GuestFaults.Act.STOP)
                && executions.hosts(vm).keySet().stream().allMatch(executions::isInTouch);
    }

    @Override
    void refusedByLock(VmId vm, NodeId host, NodeId holder, GuestEvent what, boolean isUnforeseen) {
        Executions.Execution execution = executions.hosts(vm).get(holder);
        boolean isHolderUnforeseen = execution != null && execution.isUnforeseen();
        if (execution != null
                && !isUnforeseen
                && !isHolderUnforeseen
                && executions.record(vm).isPresent()) {
            broken(vm + " executes on " + holder + ", and only its lock kept " + host + " from executing it too ("
                    + what + "); its record says "
                    + executions.record(vm).map(record -> record.phase()).orElseThrow()
                    + ", the nodes " + cluster.console().describe(holder) + " and "
                    + cluster.console().describe(host));
        }
    }
}
