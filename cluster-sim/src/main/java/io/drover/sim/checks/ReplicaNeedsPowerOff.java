package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.ReplicaSide;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A VM's record passes to its replica only if its host has really been down since it last joined, and a person or a fencing device has
 * said so; or if the host has confirmed that its copy is off, and that copy cannot start by itself.
 * Hyper-V fails over only after that write, and only a planned failover gives the VM another host without that. No excuse applies.
 */
final class ReplicaNeedsPowerOff extends Invariant {
    /** How old a device's answer may be when the write that rests on it reaches ZooKeeper, in nanoseconds. */
    private static final long NEWS = 40_000_000_000L;

    private final Map<NodeId, Integer> powerCyclesAtJoin = new HashMap<>();
    private final RecentFacts<NodeId> withoutPower;

    ReplicaNeedsPowerOff(SimCluster cluster, Judgements judgements) {
        super("a replica needs a power-off", cluster, judgements);
        this.withoutPower = new RecentFacts<>(cluster.world().kernel(), NEWS);
    }

    @Override
    void poll(long now) {
        cluster.fenceable()
                .forEach(host ->
                        withoutPower.observe(host, !cluster.machine(host).isPowered()));
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof NodeRecord before
                    && change.after() instanceof NodeRecord after
                    && before.incarnation() != after.incarnation()
                    && cluster.machine(after.id()).isUp()) {
                powerCyclesAtJoin.put(after.id(), cluster.machine(after.id()).powerCycles());
            } else if (change.before() instanceof VmRecord before
                    && change.after() instanceof VmRecord after
                    && cluster.world().replication().covers(after.id())
                    && !PlannedFailoversAreSafe.isCommit(before, after)
                    && !before.phase().node().equals(after.phase().node())) {
                judges();
                NodeId old = before.phase().node().orElseThrow();
                objection(old, after)
                        .ifPresent(why -> broken(after.id() + " is taken from " + old + ", although " + why));
            }
        }
    }

    private Optional<String> objection(NodeId old, VmRecord vm) {
        if (!vm.replica().isFailoverPending()) {
            return Optional.of("it does not fail over");
        } else if (cluster.world()
                .replication()
                .side(vm.id(), old)
                .filter(ReplicaSide::isReleased)
                .isPresent()) {
            return Optional.empty();
        } else if (cluster.machine(old).powerCycles() == powerCyclesAtJoin.getOrDefault(old, 0)) {
            return Optional.of("that host has been up since it joined");
        }
        boolean isConfirmed = cluster.world()
                .ensemble()
                .truth(RecordKey.of(old))
                .filter(NodeRecord::isConfirmedOff)
                .isPresent();
        // ZooKeeper may commit the write long after receiving it. The host has not joined since, as is checked above.
        long receivedAt = cluster.world().ensemble().writes().lastReceivedAt();
        return isConfirmed || withoutPower.wasTrue(old, receivedAt)
                ? Optional.empty()
                : Optional.of("nobody has found that host off");
    }

    @Override
    void promotesReplica(VmId vm, NodeId host) {
        if (!cluster.world()
                .ensemble()
                .truth(RecordKey.of(vm))
                .flatMap(record -> record.phase().node())
                .equals(Optional.of(host))) {
            broken(host + " fails " + vm + " over, although its record does not name that host");
        }
    }
}
