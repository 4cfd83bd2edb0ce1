package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.GuestState;
import io.drover.model.NodeId;
import io.drover.model.NodeRecord;
import io.drover.model.Operation;
import io.drover.model.OperationId;
import io.drover.model.OperationKind;
import io.drover.model.OperationState;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** A drain that is said to be complete has left no guest on its node that executes or arrives. */
final class DrainedIsEmpty extends Invariant {
    /** As which incarnation each drain found its node. */
    private final Map<OperationId, Long> begunAs = new HashMap<>();

    DrainedIsEmpty(SimCluster cluster, BiConsumer<String, String> report) {
        super("drained is empty", cluster, report);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.after() instanceof Operation drain && drain.kind() == OperationKind.DRAIN) {
                NodeId node = drain.node().orElseThrow();
                long since = begunAs.computeIfAbsent(drain.id(), unused -> incarnation(node));
                // Figures may come later.
                boolean ends = drain.state() == OperationState.COMPLETED
                        && !(change.before() instanceof Operation before && before.state() == OperationState.COMPLETED);
                // A node that has joined anew may be given VMs again before the end of its drain is stored.
                if (ends && since == incarnation(node)) {
                    completed(node);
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

    private void completed(NodeId drained) {
        cluster.world().ensemble().truth(RecordKind.VMS).stream()
                .filter(vm -> vm.phase().nodes().contains(drained) && isThere(vm.id(), drained))
                .forEach(vm -> broken(drained + " is drained, and " + vm.id() + " is " + vm.phase()));
    }

    /** The operation may be stored before the record of a VM whose move has ended, so that the record alone proves nothing. */
    private boolean isThere(VmId vm, NodeId host) {
        return cluster.machine(host)
                .hypervisor()
                .state(vm)
                .filter(GuestState::isHere)
                .isPresent();
    }
}
