package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.LeaseState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.Truth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks where each clustered VM really runs, and whether the cluster answers for that. Other invariants query it. */
final class Executions extends Invariant {
    private static final long NOTICED = 5_000_000_000L;

    private final Reachability reachability;
    private final Map<VmId, SortedMap<NodeId, Execution>> all = new TreeMap<>();

    /** Where the outsider has begun a VM that the cluster does not answer for yet. */
    private final Map<VmId, NodeId> byHand = new TreeMap<>();

    /** When the owner of each VM with an unforeseen execution was last out of touch. What it wrote then may still arrive. */
    private final Map<VmId, Long> outOfTouchAt = new TreeMap<>();

    /** When each VM's record last had a request to stop it. */
    private final Map<VmId, Long> askedUntil = new TreeMap<>();

    /**
     * A VM running on one host.
     *
     * @param since in virtual time
     * @param isUnforeseen whether no record accounts for it yet: a call decided on long before or the outsider has
     *     started it, or its unguarded host has passed for dead
     */
    record Execution(long since, GuestEvent why, boolean isUnforeseen) {}

    Executions(SimCluster cluster, Reachability reachability, Judgements judgements) {
        super("executions are tracked", cluster, judgements);
        this.reachability = reachability;
        cluster.ledger()
                .accounts()
                .forEach((vm, account) ->
                        account.hosts().forEach(host -> of(vm).put(host, new Execution(0, GuestEvent.RUNS, false))));
    }

    private SortedMap<NodeId, Execution> of(VmId vm) {
        return all.computeIfAbsent(vm, _ -> new TreeMap<>());
    }

    @Override
    void changes(Truth.Change change) {
        if (change.after().isExecuting() && change.why().isBy(GuestEvent.Source.OUTSIDER)) {
            byHand.put(change.vm(), change.host());
        } else {
            byHand.remove(change.vm(), change.host());
        }
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting) {
            if (!excuses(Excuse.STARTED_BY_HAND, isByHand(vm, host)) && !excuses(Excuse.LATE_CALL, isUnforeseen)) {
                judges();
            }
            of(vm).put(host, new Execution(cluster.world().kernel().now(), why, isUnforeseen));
        } else {
            of(vm).remove(host);
        }
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before
                    && before.stopRequest().isPresent()) {
                askedUntil.put(before.id(), cluster.world().kernel().now());
            }
            if (change.after() instanceof VmRecord after) {
                of(after.id())
                        .replaceAll((host, execution) -> !execution.isUnforeseen() && isLeftBehind(after, host)
                                ? new Execution(execution.since(), execution.why(), true)
                                : execution);
            }
        }
    }

    private boolean isLeftBehind(VmRecord vm, NodeId host) {
        return !vm.phase().nodes().contains(host)
                && excuses(
                        Excuse.UNGUARDED_AND_UNREACHABLE,
                        cluster.machine(host).isUnguarded() && reachability.mayPassForDead(host));
    }

    /** Returns whether a VM's record had a request to stop it within this many nanoseconds. */
    boolean wasAskedToStop(VmId vm, long within) {
        Long at = askedUntil.get(vm);
        return at != null && cluster.world().kernel().now() - at < within;
    }

    /** The cluster answers for an unforeseen execution once the owner on record has had time to see it. */
    @Override
    void poll(long now) {
        all.forEach((vm, hosts) -> hosts.replaceAll((host, execution) -> {
            if (!execution.isUnforeseen()) {
                return execution;
            } else if (!isOwnerInTouch(vm, host) || hasOpenCommit(host, execution.since())) {
                outOfTouchAt.put(vm, now);
            } else if (now - Math.max(execution.since(), outOfTouchAt.getOrDefault(vm, 0L)) > NOTICED) {
                byHand.remove(vm, host);
                return new Execution(execution.since(), execution.why(), false);
            }
            return execution;
        }));
    }

    /** An agent cannot take back what it has sent before the guest began to run. */
    private boolean hasOpenCommit(NodeId host, long before) {
        return cluster.agent(host)
                .filter(agent -> agent.store().hasOpenCommitFrom(before))
                .isPresent();
    }

    private boolean isOwnerInTouch(VmId vm, NodeId host) {
        return record(vm)
                        .filter(record -> record.phase() instanceof Phase.Placed placed
                                && placed.owner().equals(host))
                        .isPresent()
                && isInTouch(host);
    }

    /** Returns whether a host's agent holds its lease, reads the records, and waits for no call. */
    boolean isInTouch(NodeId host) {
        return cluster.agent(host)
                .filter(agent -> agent.isAtRest()
                        && agent.store().canConnect()
                        && agent.leaseState() == LeaseState.HELD
                        && agent.machine().agent().isResponsive())
                .isPresent();
    }

    /** Returns whether a VM is clustered, and its record relies on the lease of the host that runs it. */
    boolean isLeased(VmId vm) {
        return record(vm).filter(record -> !record.spec().isUnleased()).isPresent();
    }

    /** Returns whether a guest hangs, and its VM's settings ask for a reset then. */
    boolean mayBeReset(VmId vm, NodeId host) {
        return cluster.machine(host).hypervisor().hasHung(vm)
                && record(vm)
                        .filter(record -> !record.spec().resetAfter().isZero())
                        .isPresent();
    }

    /** Returns whether the outsider has begun a guest, and its host's agent may not know that yet. */
    boolean isByHand(VmId vm, NodeId host) {
        return host.equals(byHand.get(vm));
    }

    /** Returns the hosts that are running a VM. */
    SortedMap<NodeId, Execution> hosts(VmId vm) {
        return of(vm);
    }

    /** Returns whether any execution was foreseen. The others are about to end or to be followed. */
    boolean areMeant(VmId vm) {
        return hosts(vm).values().stream().anyMatch(execution -> !execution.isUnforeseen());
    }

    Map<VmId, SortedMap<NodeId, Execution>> all() {
        return all;
    }

    /** Returns a VM's stored record, or empty if the VM is not clustered. */
    Optional<VmRecord> record(VmId vm) {
        return cluster.world().ensemble().truth(RecordKey.of(vm));
    }
}
