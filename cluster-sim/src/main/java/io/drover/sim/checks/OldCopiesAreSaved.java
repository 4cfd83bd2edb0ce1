package io.drover.sim.checks;

import io.drover.model.NodeId;
import io.drover.model.VmId;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.ReplicaSide;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An old copy that Hyper-V starts beside the recovered VM is saved soon after the cluster can see both. Nothing is saved
 * that may be the only running copy. No excuse applies.
 */
final class OldCopiesAreSaved extends Invariant {
    /** How long both may run while the cluster can see them, in nanoseconds. */
    private static final long PATIENCE = 30_000_000_000L;

    private final Executions executions;
    private final RecentFacts<VmId> running;
    private final Map<VmId, ReplicaSide> oldCopies = new TreeMap<>();
    private final Map<VmId, Long> bothSeenSince = new HashMap<>();

    OldCopiesAreSaved(SimCluster cluster, Executions executions, Judgements judgements) {
        super("old copies are saved", cluster, judgements);
        this.executions = executions;
        this.running = new RecentFacts<>(cluster.world().kernel());
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            cluster.world()
                    .replication()
                    .failedOverFrom(change)
                    .ifPresent(old -> oldCopies.put(new VmId(change.key().name()), old));
        }
    }

    @Override
    void savesOldCopy(VmId vm, NodeId host) {
        judges();
        ReplicaSide old = oldCopies.get(vm);
        if (old == null || !old.node().equals(host)) {
            broken(host + " saves " + vm + ", although Drover has not failed over from that copy");
        } else if (!running.wasTrue(vm)) {
            broken(host + " saves the old copy of " + vm + ", although the recovered one does not run");
        }
    }

    @Override
    void poll(long now) {
        oldCopies.forEach((vm, old) -> {
            running.observe(vm, !executions.hosts(vm).isEmpty());
            if (!areBothSeen(vm, old)) {
                bothSeenSince.remove(vm);
            } else if (now - bothSeenSince.computeIfAbsent(vm, _ -> now) > PATIENCE) {
                bothSeenSince.remove(vm);
                broken("the old copy of " + vm + " still runs on " + old.node() + " beside the recovered one");
            }
        });
    }

    private boolean areBothSeen(VmId vm, ReplicaSide old) {
        return old.isRunning()
                && old.isStartedAtBoot()
                && cluster.world().isFair()
                && cluster.isWorking(vm)
                && !executions.hosts(vm).containsKey(old.node())
                && isSeen(old.node())
                && executions.hosts(vm).keySet().stream().allMatch(this::isSeen);
    }

    private boolean isSeen(NodeId host) {
        Optional<Integer> coordinator = cluster.coordinator()
                .filter(agent -> agent.machine().agent().isResponsive())
                .map(agent -> agent.machine().number());
        return cluster.isRenewing(host)
                && !cluster.world().eras().isLeftBehind(host)
                && cluster.agent(host)
                        .filter(agent -> agent.store().canConnect())
                        .isPresent()
                && coordinator
                        .filter(number -> cluster.world()
                                .network()
                                .links(number, cluster.machine(host).number()))
                        .isPresent();
    }
}
