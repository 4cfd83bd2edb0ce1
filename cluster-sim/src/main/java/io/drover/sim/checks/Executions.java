package io.drover.sim.checks;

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
    private final Map<VmId, SortedMap<NodeId, Execution>> all = new TreeMap<>();

    /**
     * A VM running on one host.
     *
     * @param since in virtual time
     * @param isLate whether it was started by a call decided on long before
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
