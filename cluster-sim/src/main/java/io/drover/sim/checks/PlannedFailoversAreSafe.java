package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.text.Words;
import io.drover.model.vm.PlannedFailover.Stage;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.ReplicaSide;
import io.drover.sim.world.ReplicationFault;
import io.drover.sim.world.SimReplication;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A planned failover loses no write, and stops no guest in vain. No excuse applies. {@link OneCopyIsStarted} checks that no agent
 * starts the old copy, and {@link ReplicaNeedsPowerOff} that a VM changes hosts in no other way.
 */
final class PlannedFailoversAreSafe extends Invariant {
    /** The faults that a check finds. */
    private static final List<ReplicationFault> OBSTACLES =
            List.of(ReplicationFault.ERROR, ReplicationFault.LASTING_ERROR, ReplicationFault.REVERSAL_REFUSED);

    private final SimReplication replication;
    /** The VMs whose last change of hosts was a planned failover. */
    private final Set<VmId> planned = new HashSet<>();
    /** When each VM's last checks began, in virtual nanoseconds. */
    private final Map<VmId, Long> checkedSince = new HashMap<>();

    PlannedFailoversAreSafe(SimCluster cluster, Judgements judgements) {
        super("planned failovers are safe", cluster, judgements);
        this.replication = cluster.world().replication();
    }

    /** Returns whether a write gives a VM to its replica's host as part of a planned failover. */
    static boolean isCommit(VmRecord before, VmRecord after) {
        return enters(before, after, Stage.REVERSING);
    }

    private static boolean enters(VmRecord before, VmRecord after, Stage stage) {
        return !isIn(before, stage) && isIn(after, stage);
    }

    private static boolean isIn(VmRecord vm, Stage stage) {
        return vm.replica().planned().filter(move -> move.stage() == stage).isPresent();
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
        if (enters(before, vm, Stage.CHECKING)) {
            checkedSince.put(vm.id(), cluster.world().kernel().now());
        } else if (enters(before, vm, Stage.SYNCHRONIZING)) {
            judgeShutdown(vm.id());
        } else if (isCommit(before, vm)) {
            planned.add(vm.id());
            judgeCommit(vm.id(), before.phase().node().orElseThrow());
        } else if (!before.phase().node().equals(vm.phase().node())) {
            planned.remove(vm.id());
        }
    }

    private void judgeShutdown(VmId vm) {
        judges();
        long begun = checkedSince.getOrDefault(vm, cluster.world().kernel().now());
        OBSTACLES.stream()
                .filter(fault -> replication.hasHadSince(vm, fault, begun))
                .forEach(fault -> broken(vm + " is shut down for a planned failover despite " + Words.of(fault)));
    }

    private void judgeCommit(VmId vm, NodeId source) {
        judges();
        ReplicaSide old = replication.side(vm, source).orElseThrow();
        if (old.hasUnsentWrites()) {
            broken(vm + " fails over without its last writes on " + source);
        } else if (!old.isPrepared()) {
            broken(vm + " fails over although its copy on " + source + " can start");
        }
    }

    @Override
    void cancelsPreparation(VmId vm, NodeId host) {
        judges();
        boolean hasLeft = cluster.world()
                .ensemble()
                .truth(RecordKey.of(vm))
                .filter(record -> !record.phase().node().equals(Optional.of(host)))
                .isPresent();
        if (planned.contains(vm) && hasLeft) {
            broken(host + " cancels the preparation of " + vm + ", which has already failed over");
        }
    }

    @Override
    void reversesReplication(VmId vm, NodeId host) {
        judges();
        if (!planned.contains(vm)) {
            broken(host + " reverses the replication of " + vm + " after a failover that was not planned");
        } else if (replication.sides(vm).stream()
                .anyMatch(side -> !side.node().equals(host) && side.hasUnsentWrites())) {
            broken(host + " reverses the replication of " + vm + " onto a copy that has run since its preparation");
        }
    }
}
