package io.drover.sim.checks;

import io.drover.model.LeaseState;
import io.drover.sim.world.Outsider;
import io.drover.model.Phase;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.VmRecord;
import io.drover.sim.shell.SimCluster;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks where each clustered VM really runs. It reports no violations; other invariants query it. */
final class Executions extends Invariant {
    private static final long NOTICED = 5_000_000_000L;

 private final Map<VmId, SortedMap<NodeId, Execution>> all = new TreeMap<>();

    /**
     * A VM running on one host.
     *
     * @param since in virtual time
     * @param isLate whether it was started by a call decided on long before, or by the outsider, and its record does
     *     not say so yet
     */
    record Execution(long since, String why, boolean isLate) {}

    Executions(SimCluster cluster) {
        super("executions", cluster, (name, text) -> {});
        cluster.ledger()
                .accounts()
                .forEach((vm, account) ->
                        account.hosts().forEach(host -> of(vm).put(host, new Execution(0, "runs", false))));
    }

    private SortedMap<NodeId, Execution> of(VmId vm) {
        return all.computeIfAbsent(vm, unused -> new TreeMap<>());
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, String why, boolean isLate) {
        if (isExecuting) {
            of(vm).put(host, new Execution(cluster.world().kernel().now(), why, isLate));
        } else {
            of(vm).remove(host);
        }
    }

    /** The cluster answers for what the outsider began, once the owner on record has had time to see it. */
    @Override
    void look(long now) {
        all.forEach((vm, hosts) -> hosts.replaceAll((host, execution) ->
                Outsider.isCause(execution.why()) && now - execution.since() > NOTICED && isOwnerInTouch(vm, host)
                        ? new Execution(execution.since(), "runs", false)
                        : execution));
    }

    private boolean isOwnerInTouch(VmId vm, NodeId host) {
        return record(vm).filter(record -> record.phase() instanceof Phase.Placed placed && placed.owner().equals(host)).isPresent()
                && cluster.agent(host).filter(agent -> agent.isAtRest() && agent.leaseState() == LeaseState.HELD && agent.machine().agent().isResponsive()).isPresent();
    }

    /** Returns whether a VM is clustered, and its record relies on the lease of the host that runs it. */
    boolean isLeased(VmId vm) {
        return record(vm).filter(record -> !record.spec().isUnleased()).isPresent();
    }

    /** Returns whether a host's guest is one that the outsider began there, and that no record places there. */
    boolean isStray(VmId vm, NodeId host) {
        Execution execution = hosts(vm).get(host);
        return execution != null
                && Outsider.isCause(execution.why())
                && record(vm).filter(record -> record.phase().nodes().contains(host)).isEmpty();
    }

    /** Returns the hosts that are running a VM. */
    SortedMap<NodeId, Execution> hosts(VmId vm) {
        return of(vm);
    }

    /** Returns whether any execution began on time. Late ones are about to end. */
    boolean areMeant(VmId vm) {
        return hosts(vm).values().stream().anyMatch(execution -> !execution.isLate());
    }

    Map<VmId, SortedMap<NodeId, Execution>> all() {
        return all;
    }

    /** Returns a VM's stored record, or empty if the VM is not clustered. */
    Optional<VmRecord> record(VmId vm) {
        return cluster.world().ensemble().truth(RecordKey.of(vm));
    }
}
