package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.node.NodeRecord;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationState;
import io.drover.model.operation.Purpose;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.vm.Phase;
import io.drover.model.vm.StopRequest;
import io.drover.model.vm.VmRecord;
import io.drover.sim.kernel.Journal;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import io.drover.sim.world.Machine;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster does not undo its own work. Unless something has happened meanwhile, no VM that it has moved by itself
 * goes back, and none that it has shut down for its room starts again on the same host.
 */
final class NothingInVain extends Invariant {

    /** No history has so many causes to move one VM for its rules, its wishes or a balance. */
    private static final int MOST_MOVES = 12;

    private final Map<VmId, Integer> moves = new HashMap<>();

    /** The hosts that the cluster has taken each VM from, and when. */
    private final Map<VmId, Map<NodeId, Taking>> taken = new HashMap<>();

    /** When each of the cluster's own operations last took a VM from a host. */
    private final Map<NodeId, Map<OperationId, Long>> departures = new HashMap<>();

    private final Map<OperationId, Long> decidedAt = new HashMap<>();
    private long changedAt;

    /** When a record last changed while random faults were on. */
    private long randomFaultsAt = -1;

    /** When a node last joined or got its watchdog process back, or a person changed a rule. A move under way could not count on that. */
    private long premisesChangedAt = -1;

    private record Taking(long at, OperationId operation) {}

    NothingInVain(SimCluster cluster, Judgements judgements) {
        super("nothing in vain", cluster, judgements);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        long now = cluster.world().kernel().now();
        for (Ensemble.Changed change : changed) {
            if (change.before() instanceof NodeRecord before
                    && change.after() instanceof NodeRecord after
                    && before.incarnation() != after.incarnation()) {
                premisesChangedAt = now;
            } else if (change.before() instanceof ClusterSettings before
                    && change.after() instanceof ClusterSettings after
                    && !before.rules().equals(after.rules())) {
                premisesChangedAt = now;
            }
            if (change.after() instanceof NodeRecord
                    || (change.after() instanceof Operation operation && !isOwn(operation))) {
                changedAt = now;
            } else if (change.after() instanceof Operation operation) {
                decidedAt.putIfAbsent(operation.id(), now);
            } else if (change.before() instanceof VmRecord before && change.after() instanceof VmRecord after) {
                changed(before, after, now);
            }
        }
    }

    @Override
    void poll(long now) {
        if (cluster.world().machines().stream().anyMatch(Machine::isWatchdogLost)) {
            premisesChangedAt = now;
        }
    }

    private static boolean isOwn(Operation operation) {
        return (operation.isForPlacement() || operation.purpose() == Purpose.PREEMPTION)
                && operation.state() != OperationState.FAILED;
    }

    private boolean isOwn(Optional<OperationId> id) {
        return id.flatMap(known -> cluster.world().ensemble().truth(RecordKey.of(known)))
                .filter(NothingInVain::isOwn)
                .isPresent();
    }

    private void changed(VmRecord before, VmRecord after, long now) {
        Map<NodeId, Taking> left = taken.computeIfAbsent(after.id(), _ -> new HashMap<>());
        boolean isFair = cluster.world().isFair();
        if (!isFair) {
            randomFaultsAt = now;
        }
        if (!before.failures().equals(after.failures())) {
            changedAt = now;
        } else if (before.phase() instanceof Phase.Migrating move
                && isOwn(Optional.of(move.operation()))
                && after.phase() instanceof Phase.Placed placed
                && placed.owner().equals(move.target())) {
            check(after.id(), move.target(), "moves back to ");
            if (isFair && moves.merge(after.id(), 1, Integer::sum) > MOST_MOVES) {
                broken(after.id() + " has been moved more than " + MOST_MOVES + " times for nobody's sake");
            }
            departures.computeIfAbsent(move.source(), _ -> new HashMap<>()).put(move.operation(), now);
            left.put(move.source(), new Taking(now, move.operation()));
        } else if (before.stopRequest().isEmpty() && isOwn(after.stopRequest().map(StopRequest::operation))) {
            left.put(
                    after.phase().node().orElseThrow(),
                    new Taking(now, after.stopRequest().orElseThrow().operation()));
        } else if (before.phase() instanceof Phase.Stopped && after.phase() instanceof Phase.Assigned assigned) {
            check(after.id(), assigned.owner(), "starts again on ");
        }
    }

    private void check(VmId vm, NodeId host, String what) {
        judges();
        Taking taking = taken.getOrDefault(vm, Map.of()).get(host);
        if (taking != null
                && taking.at > Math.max(changedAt, cluster.disturbedAt())
                && decidedAt.getOrDefault(taking.operation, taking.at) > premisesChangedAt
                && !hasNewRoom(host, taking.operation)
                && !excuses(Excuse.NEWS_DELAYED, taking.at <= randomFaultsAt)) {
            broken(vm + " " + what + host + ", from where the cluster took it at " + Journal.seconds(taking.at));
        }
    }

    /** Whether another move has made room on the host, which this one could not count on. */
    private boolean hasNewRoom(NodeId host, OperationId operation) {
        return departures.getOrDefault(host, Map.of()).entrySet().stream()
                .anyMatch(other -> !other.getKey().equals(operation)
                        && other.getValue() > decidedAt.getOrDefault(operation, Long.MAX_VALUE));
    }
}
