package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.node.FencingState;
import io.drover.model.node.NodeRecord;
import io.drover.model.node.VoterSet;
import io.drover.model.operation.Purpose;
import io.drover.sim.shell.ClusterPlan;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.List;
import java.util.Optional;

/** Knows whether the cluster has left itself with too few voters although no absence of a node made it do so. */
public final class VoterShortage {
    private static final long POLL_EVERY = 1_000_000_000L;

    /** Enough for the longest promise to end, and for the voters to change, in nanoseconds. */
    private static final long TO_RETURN = 300 * POLL_EVERY;

    /** With fewer voters, the loss of one ends the quorum. */
    private static final int ENOUGH = 3;

    private final SimCluster cluster;
    private final Ensemble records;

    /** The nodes that could not have been made voters. */
    private final RecentFacts<NodeId> unfit;

    private long lookedAt;
    private boolean isNeedless;

    VoterShortage(SimCluster cluster) {
        this.cluster = cluster;
        this.records = cluster.world().ensemble();
        this.unfit = new RecentFacts<>(cluster.world().kernel(), TO_RETURN);
        cluster.plan().nodes().forEach(node -> unfit.note(node.id()));
    }

    /** Returns whether the present voters are too few for no reason. That holds until they change. */
    public boolean isNeedless() {
        return isNeedless;
    }

    void changed(Ensemble.Changed change) {
        if (change.before() instanceof VoterSet before
                && change.after() instanceof VoterSet after
                && !before.members().equals(after.members())) {
            // The witness would have let the other host go on after its reboot.
            isNeedless = after.members().size() == 1
                    && cluster.plan().nodes().stream().anyMatch(ClusterPlan.Node::isWitness)
                    && cluster.world().machines().stream().anyMatch(cluster.updates()::isRebooting);
            cluster.plan().nodes().forEach(node -> unfit.note(node.id()));
        }
    }

    void poll(long now) {
        if (now - lookedAt < POLL_EVERY) {
            return;
        }
        lookedAt = now;
        VoterSet voters = records.truth(RecordKey.VOTERS).orElse(VoterSet.NONE);
        boolean mayGrow = voters.members().size() < ENOUGH && mayChange(voters);
        List<ClusterPlan.Node> nodes = cluster.plan().nodes();
        nodes.forEach(node -> unfit.observe(node.id(), !mayGrow || !isFit(node.id()) || !wantsToVote(node.id())));
        // A witness gets no vote beside a single host.
        isNeedless |= nodes.stream()
                .anyMatch(node ->
                        !node.isWitness() && !voters.members().contains(node.id()) && !unfit.wasTrue(node.id()));
    }

    private boolean mayChange(VoterSet voters) {
        return cluster.world().isFair()
                && cluster.coordinator().isPresent()
                && voters.members().stream().allMatch(this::isFit)
                && records.truth(RecordKind.OPERATIONS).stream()
                        .noneMatch(stop -> stop.purpose() == Purpose.CLUSTER_STOP
                                && !stop.state().isFinal());
    }

    private boolean isFit(NodeId node) {
        Machine host = cluster.machine(node);
        return cluster.isRenewing(node)
                && !host.isShuttingDown()
                && host.disk().isWell()
                && !records.writes().isUnreadable(RecordKey.of(node))
                && record(node)
                        .filter(found -> found.fencing() == FencingState.CLEAR)
                        .isPresent()
                && cluster.agent(node).orElseThrow().store().canConnect()
                && cluster.world().machines().stream()
                        .allMatch(other ->
                                !other.isUp() || cluster.world().network().links(host.number(), other.number()));
    }

    private boolean wantsToVote(NodeId node) {
        return record(node).filter(NodeRecord::voter).isPresent();
    }

    private Optional<NodeRecord> record(NodeId node) {
        return records.truth(RecordKey.of(node));
    }
}
