package io.drover.sim.checks;

import io.drover.engine.watchdog.WatchdogRules;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.node.watchdog.Watchdog;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * A guest starts only on a node whose lease has not expired, and none outlives its node's lease by more than the
 * worst-case kill time. Nothing enforces that on an unguarded host.
 */
final class OnlyWithLease extends Invariant {
    private final Executions executions;
    private final long killTime;

    private final Set<Executions.Execution> excused = new HashSet<>();

    OnlyWithLease(SimCluster cluster, Executions executions, Judgements judgements) {
        super("only with a lease", cluster, judgements);
        this.executions = executions;
        this.killTime =
                cluster.terms().killTime().plus(cluster.terms().granularity()).toNanos();
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting && !isUnforeseen && executions.isLeased(vm)) {
            judges();
            long over = over(cluster.machine(host));
            if (over > killTime) {
                broken(vm + " begins on " + host + " (" + why + "), whose lease ended " + over / 1_000_000 + " ms ago");
            }
        }
    }

    @Override
    void poll(long now) {
        Map<NodeId, Long> overdue = new HashMap<>();
        for (Machine machine : cluster.world().machines()) {
            long over = over(machine);
            if (over > killTime && machine.isPowered()) {
                overdue.put(machine.id(), over);
            }
        }
        if (overdue.isEmpty()) {
            return;
        }
        executions
                .all()
                .forEach((vm, hosts) -> hosts.forEach((host, execution) -> {
                    Long over = overdue.get(host);
                    if (over != null
                            && now - execution.since() > killTime
                            && !isOutOfReach(vm, host)
                            && executions.isLeased(vm)
                            && !isExcused(host, execution, over)) {
                        broken(vm + " executes on " + host + ", whose lease ended " + over / 1_000_000 + " ms ago");
                    }
                }));
    }

    /** Counts an excuse once for an execution, and not at every poll. */
    private boolean isExcused(NodeId host, Executions.Execution execution, long over) {
        Machine machine = cluster.machine(host);
        boolean isSecondPause = isInSecondPause(machine, execution, over);
        return (isSecondPause || machine.isUnguarded())
                && (!excused.add(execution) || excuses(isSecondPause ? Excuse.SECOND_PAUSE : Excuse.UNGUARDED, true));
    }

    /** What somebody starts by hand is under a lease only on its owner, and if that has had one since it booted. */
    private boolean isOutOfReach(VmId vm, NodeId host) {
        boolean isOwner = executions
                .record(vm)
                .filter(record -> record.phase().nodes().contains(host))
                .isPresent();
        return executions.isByHand(vm, host)
                && (!isOwner || cluster.machine(host).page().read().isEmpty());
    }

    /**
     * No other host waits for the kill time of a guest that a hung call, a person or Hyper-V has started after the lease.
     * It keeps its memory only if the host has time to pause it.
     */
    private boolean isInSecondPause(Machine machine, Executions.Execution execution, long over) {
        long running = cluster.world().kernel().now() - execution.since();
        long limit = machine.page()
                .read()
                .map(lease -> Math.max(WatchdogRules.SECOND_PAUSE.toNanos(), lease.killAt() - lease.holdAt()))
                .orElse(0L);
        long pause = Math.min(machine.hypervisor().calls().longestPausingTime(), limit);
        return execution.isUnforeseen() && running < over && running <= Watchdog.REST.toNanos() + pause + killTime;
    }

    /** Returns how long ago a node's lease expired by its own clock, or a negative value if it has not. */
    static long over(Machine machine) {
        return machine.page()
                .read()
                .map(lease -> machine.clock().read() - lease.killAt())
                .orElse(Long.MAX_VALUE);
    }
}
