package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationState;
import io.drover.model.update.Immovable;
import io.drover.model.vm.GuestState;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A drain reported as complete leaves no running or incoming guest on its node, unless it was told to. */
final class DrainedIsEmpty extends Invariant {
    /** The node's incarnation when each drain began. */
    private final Map<OperationId, Long> begunAs = new HashMap<>();

    DrainedIsEmpty(SimCluster cluster, Judgements judgements) {
        super("drained is empty", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof Operation drain && drain.kind() == OperationKind.DRAIN) {
                NodeId node = drain.node().orElseThrow();
                long since = begunAs.computeIfAbsent(drain.id(), _ -> incarnation(node));
                // Measurements may be written after completion.
                boolean ends = drain.state() == OperationState.COMPLETED
                        && !(change.before() instanceof Operation before && before.state() == OperationState.COMPLETED);
                // A node that has rejoined may receive VMs again before the end of its drain is stored.
                if (ends && since == incarnation(node)) {
                    completed(node, drain);
                }
            }
        }
    }

    private long incarnation(NodeId node) {
        return cluster.world()
                .ensemble()
                .truth(RecordKey.of(node))
                .map(NodeRecord::incarnation)
                .orElse(0L);
    }

    private void completed(NodeId drained, Operation drain) {
        judges();
        cluster.world().ensemble().truth(RecordKind.VMS).stream()
                .filter(vm -> vm.phase().nodes().contains(drained) && isThere(vm.id(), drained))
                .filter(vm ->
                        !vm.isParked() || cluster.machine(drained).hypervisor().isExecuting(vm.id()))
                // A host that shuts down takes along the VMs that may not leave it.
                .filter(vm -> !excuses(
                        Excuse.LEFT_RUNNING,
                        drain.policy().immovable() == Immovable.RUN
                                || (drain.policy().defersPlannedFailovers()
                                        && vm.spec().plannedFailover())
                                || (drain.isForShutdown() && !vm.spec().isProtected())))
                .forEach(vm -> broken(drained + " is drained, and " + vm.id() + " is " + vm.phase()));
    }

    /**
     * Asks the hypervisor, because the operation may be stored before the record of a VM that has finished moving. What a
     * guest leaves behind is of no use once that guest runs on its target.
     */
    private boolean isThere(VmId vm, NodeId host) {
        boolean runs = cluster.world().machines().stream()
                .anyMatch(any -> any.hypervisor().isExecuting(vm));
        return cluster.machine(host)
                .hypervisor()
                .state(vm)
                .filter(state -> state.isHere() && !(state == GuestState.DEPARTED && runs))
                .isPresent();
    }
}
