package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.model.vm.ReplicationRole;
import io.drover.model.vm.StartAction;
import io.drover.model.vm.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.GuestEvent;
import io.drover.sim.world.ReplicaSide;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Drover starts a replicated VM only if its other copy is off or was started by Hyper-V at a boot. It neither starts, stops nor removes
 * that other copy. An old copy stays off if the preview promised that, and a delayed start is called off once its host is back.
 */
final class OneCopyIsStarted extends Invariant {
    private static final long CALLED_OFF_WITHIN = Duration.ofMinutes(3).toNanos();

    private final Map<VmId, ReplicaSide> promisedOff = new TreeMap<>();

    /** The old copies whose start is delayed, and since when their hosts have been back in a sound cluster. */
    private final Map<ReplicaSide, Long> backSince = new LinkedHashMap<>();

    OneCopyIsStarted(SimCluster cluster, Judgements judgements) {
        super("one copy is started", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof VmRecord before
                    && !before.replica().isFailoverPending()
                    && change.after() instanceof VmRecord after
                    && after.replica().isFailoverPending()) {
                promisedOff.remove(before.id());
                cluster.world().replication().sides(before.id()).forEach(backSince::remove);
                cluster.world()
                        .replication()
                        .side(before.id(), before.phase().node().orElseThrow())
                        .filter(old -> before.replica().startAction() == StartAction.DELAYED)
                        .ifPresent(old -> backSince.put(old, Long.MAX_VALUE));
                cluster.world()
                        .replication()
                        .side(before.id(), before.phase().node().orElseThrow())
                        .filter(old -> before.replica().startAction() == StartAction.NOTHING)
                        .ifPresent(old -> promisedOff.put(before.id(), old));
            }
        }
    }

    @Override
    void poll(long now) {
        backSince
                .keySet()
                .removeIf(old -> old.role() != ReplicationRole.PRIMARY || old.startAction() == StartAction.NOTHING);
        backSince.replaceAll((old, since) -> isBack(old.node()) ? Math.min(since, now) : Long.MAX_VALUE);
        backSince.forEach((old, since) -> {
            if (since < now - CALLED_OFF_WITHIN) {
                broken("the delayed start of an old copy on " + old.node() + " has not been called off");
            }
        });
        promisedOff.forEach((vm, old) -> {
            if (old.isStartedAtBoot()) {
                broken("the old copy of " + vm + " has started with " + old.node()
                        + ", although it counted as prepared");
            }
        });
    }

    private boolean isBack(NodeId host) {
        return cluster.world().isFair()
                && cluster.isRenewing(host)
                && !cluster.world().eras().isLeftBehind(host)
                && cluster.coordinator().isPresent();
    }

    @Override
    void executes(VmId vm, NodeId host, boolean isExecuting, GuestEvent why, boolean isUnforeseen) {
        if (!isExecuting || !why.isBy(GuestEvent.Source.AGENT)) {
            return;
        }
        for (ReplicaSide other : cluster.world().replication().sides(vm)) {
            if (!other.node().equals(host)) {
                judges();
                if (other.isRunning() && !excuses(Excuse.OLD_COPY_STARTED, other.isStartedAtBoot())) {
                    broken(vm + " " + why + " on " + host + " while its other copy runs on " + other.node());
                }
            }
        }
    }

    @Override
    void touchesCopy(VmId vm, NodeId host, String call) {
        if (!excuses(Excuse.OLD_MAJORITY, cluster.world().eras().hasOldMajority(host))) {
            broken(host + " " + call + " its copy " + vm + ", which is not the VM");
        }
    }
}
