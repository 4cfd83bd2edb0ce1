package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.DesiredState;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.ReplicaSide;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A VM that has failed over to its replica is not assigned before those have run that it starts after, and that came to its host too. */
final class ReplicasStartInOrder extends Invariant {
    /** The new hosts of the VMs that have yet to run there, and that nothing has kept from it. */
    private final Map<VmId, NodeId> recovering = new HashMap<>();

    ReplicasStartInOrder(SimCluster cluster, Judgements judgements) {
        super("replicas start in order", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before && change.after() instanceof VmRecord after) {
                follow(before, after);
            }
        }
    }

    private void follow(VmRecord before, VmRecord vm) {
        NodeId host = recovering.get(vm.id());
        if (vm.desired() == DesiredState.OFF || vm.failed() || vm.isBlockedByCopy()) {
            recovering.remove(vm.id());
        } else if (vm.replica().isFailoverPending() && !before.replica().isFailoverPending()) {
            recovering.put(vm.id(), vm.phase().node().orElseThrow());
        } else if (host != null && before.phase() instanceof Phase.Stopped && vm.phase() instanceof Phase.Assigned) {
            for (VmId needed : vm.spec().startAfter()) {
                judges();
                // An old copy that Hyper-V has started is a conflict, even if the write that says so has yet to
                // succeed.
                boolean runsAsOldCopy =
                        cluster.world().replication().sides(needed).stream().anyMatch(ReplicaSide::isRunning);
                if (host.equals(recovering.get(needed)) && !excuses(Excuse.OLD_COPY_STARTED, runsAsOldCopy)) {
                    broken(vm.id() + " is assigned to " + host + " before " + needed + " has run there");
                }
            }
        }
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (isExecuting) {
            recovering.remove(vm, host);
        }
    }
}
