package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.engine.guard.Deadlines;
import io.drover.engine.guard.GuardWatch;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.VoterSet;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.HypervisorCalls;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A guest starts only on a node whose lease has not expired, and none outlives its node's lease by more than the
 * worst-case kill time. Nothing enforces that on an unguarded host.
 */
final class OnlyWithLease extends Invariant {
    private final Executions executions;
    private final long killTime;

    private final Map<NodeId, Lease> leases = new HashMap<>();
    private final Set<Executions.Execution> excused = new HashSet<>();

    /** What was seen of one node's lease. */
    private static final class Lease {
        /** Its deadline when it was last looked at, by the node's clock. */
        private long endsAt = Long.MIN_VALUE;

        /** When the deadline last moved forward, in virtual time. */
        private long renewedAt;

        /** When it was last seen held, in virtual time; negative if never. */
        private long heldAt = -1;

        /** When the last promise of each other voter ends, in virtual time. */
        private final Map<NodeId, Long> promisedUntil = new HashMap<>();
    }

    OnlyWithLease(SimCluster cluster, Executions executions, Judgements judgements) {
        super("only with a lease", cluster, judgements);
        this.executions = executions;
        this.killTime =
                cluster.terms().killTime().plus(cluster.terms().granularity()).toNanos();
        cluster.network()
                .onGrant(grant -> leaseOf(grant.node())
                        .promisedUntil
                        .put(grant.voter(), grant.askedAt() + grant.length().toNanos()));
    }

    private Lease leaseOf(NodeId node) {
        return leases.computeIfAbsent(node, unused -> new Lease());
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
        // Include hosts that run nothing yet, because later checks compare against this one.
        Map<NodeId, Long> overdue = new HashMap<>();
        for (Machine machine : cluster.world().machines()) {
            long over = over(machine);
            if (over > killTime && machine.isPowered() && !isEarly(machine, now)) {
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
                            && now - execution.since() > allowed(host, execution)
                            && !isOutOfReach(vm, host)
                            && executions.isLeased(vm)
                            && !isUnguarded(host, execution)) {
                        broken(vm + " executes on " + host + ", whose lease ended " + over / 1_000_000 + " ms ago");
                    }
                }));
    }

    /** Counts the excuse once for an execution, and not at every poll. */
    private boolean isUnguarded(NodeId host, Executions.Execution execution) {
        return cluster.machine(host).isUnguarded() && (!excused.add(execution) || excuses(Excuse.UNGUARDED, true));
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
     * Returns whether a slow host is still within its promises and the kill time. It sets its own deadline before they
     * end, so that a turn-off that takes longer than the kill time is over when the other hosts have waited for it.
     */
    private boolean isEarly(Machine machine, long now) {
        Lease lease = leases.get(machine.id());
        return machine.hypervisor().calls().isSlowToStop()
                && lease != null
                && (now - lease.renewedAt <= cluster.terms().duration().toNanos() + killTime
                        || isPromised(machine.id(), lease, now - killTime));
    }

    /** Returns whether a node's own vote, if it has one, and the promises of other voters are a majority at a time. */
    private boolean isPromised(NodeId node, Lease lease, long time) {
        VoterSet voters = cluster.world().ensemble().truth(RecordKey.VOTERS).orElse(VoterSet.NONE);
        long others = voters.members().stream()
                .filter(voter -> lease.promisedUntil.getOrDefault(voter, Long.MIN_VALUE) >= time)
                .count();
        return others > 0 && others + (voters.members().contains(node) ? 1 : 0) >= voters.majority();
    }

    /**
     * A slow host begins to self-fence earlier, but it cannot turn a guest off before a hung call or a person has
     * started it. If that was after the lease, no other host waits for the kill time, and the guest keeps its memory
     * only if the host has time to pause it.
     */
    private long allowed(NodeId host, Executions.Execution execution) {
        if (!execution.isUnforeseen()) {
            return killTime;
        }
        HypervisorCalls calls = cluster.machine(host).hypervisor().calls();
        boolean beganWithoutLease = execution.since() - leaseOf(host).heldAt > killTime;
        long pause = beganWithoutLease ? Math.min(calls.slowestPause(), GuardWatch.SECOND_PAUSE.toNanos()) : 0;
        return killTime + pause + calls.slowestTurnOff();
    }

    /**
     * Returns how long ago a node's lease expired by its own clock, or a negative value if it has not. A node may find
     * that its lease ends earlier than it thought, because it needs longer to
     * self-fence. It can only begin self-fencing from then on, and the promises themselves last longer.
     */
    private long over(Machine machine) {
        Optional<Deadlines> deadlines = machine.page().read();
        if (deadlines.isEmpty()) {
            return Long.MAX_VALUE;
        }
        long killAt = deadlines.get().killAt();
        long now = cluster.world().kernel().now();
        Lease lease = leaseOf(machine.id());
        if (killAt > lease.endsAt) {
            lease.renewedAt = now;
        }
        lease.endsAt = killAt;
        long over = machine.clock().read() - killAt;
        if (over < 0) {
            lease.heldAt = now;
        }
        return lease.heldAt < 0 ? over : Math.min(over, now - lease.heldAt);
    }
}
