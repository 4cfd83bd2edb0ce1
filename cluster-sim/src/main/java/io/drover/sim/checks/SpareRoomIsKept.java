package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.event.EventKind;
import io.drover.model.node.NodeMode;
import io.drover.model.operation.Operation;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** No balance and no failback takes the room that is kept for the failure of a host. */
final class SpareRoomIsKept extends Invariant {
    /** Moves that took the room, which a VM that waits may do. Only their event tells a failback among them. */
    private final Set<OperationId> takers = new HashSet<>();

    SpareRoomIsKept(SimCluster cluster, Judgements judgements) {
        super("spare room is kept", cluster, judgements);
        cluster.onEvent((node, event) -> {
            if (event.kind() == EventKind.FAILBACK_BEGUN
                    && takers.contains(event.operation().orElseThrow())) {
                broken("a failback takes the spare room: " + event.subject() + " " + event.text());
            }
        });
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() == null
                    && change.after() instanceof Operation moves
                    && (moves.isBalance() || moves.isForPlacement())
                    && isCalm(moves)
                    && takesRoom(moves)) {
                takers.add(moves.id());
                if (moves.isBalance()) {
                    broken("operation " + moves.id() + " takes the spare room: " + moves.reason());
                }
            }
        }
    }

    private boolean takesRoom(Operation moves) {
        Seating seating = new Seating(cluster);
        if (!seating.hasSpareHost()) {
            return false;
        }
        judges();
        moves.steps()
                .forEach(step ->
                        seating.move(step.vm(), moves.target().or(step::target).orElseThrow()));
        // The product does not count a VM that a rule keeps from all hosts, and this check does.
        return !seating.hasSpareHost() && !excuses(Excuse.RULES_LIMIT_ROOM, seating.hasLimits());
    }

    /** Whether room is to be kept, all hosts are in service, and nothing else is under way. */
    private boolean isCalm(Operation moves) {
        Ensemble records = cluster.world().ensemble();
        return records.truth(RecordKey.CONFIG)
                        .filter(settings -> settings.placement().spareHosts() > 0
                                && settings.failover().enabled())
                        .isPresent()
                && records.truth(RecordKind.NODES).stream()
                        .allMatch(node -> node.mode() == NodeMode.ACTIVE && cluster.isRenewing(node.id()))
                && records.truth(RecordKind.OPERATIONS).stream()
                        .allMatch(other -> other.state().isFinal() || other.id().equals(moves.id()));
    }
}
