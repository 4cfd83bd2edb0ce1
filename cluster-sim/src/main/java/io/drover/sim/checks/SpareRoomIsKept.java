package io.drover.sim.checks;

import io.drover.coordination.RecordKey;
import io.drover.coordination.RecordKind;
import io.drover.model.DesiredState;
import io.drover.model.NodeId;
import io.drover.model.NodeMode;
import io.drover.model.Operation;
import io.drover.model.Phase;
import io.drover.model.VmRecord;
import io.drover.sim.shell.SimCluster;
import io.drover.sim.world.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** No balance and no failback takes the room that is kept for the failure of a host. */
final class SpareRoomIsKept extends Invariant {

    SpareRoomIsKept(SimCluster cluster, BiConsumer<String, String> report) {
        super("spare room is kept", cluster, report);
    }

    @Override
    void committed(NodeId writer, Optional<Long> epoch, List<Ensemble.Changed> changed) {
        for (Ensemble.Changed change : changed) {
            if (change.before() == null
                    && change.after() instanceof Operation moves
                    && isOptional(moves)
                    && isCalm(moves)) {
                Seating seating = new Seating(cluster);
                boolean wasThere = seating.hasSpareHost();
                moves.steps()
                        .forEach(step -> seating.move(
                                step.vm(), moves.target().or(step::target).orElseThrow()));
                // The product does not count a VM that a rule keeps from all hosts, and this check would.
                if (wasThere && !seating.hasLimits() && !seating.hasSpareHost()) {
                    broken("operation " + moves.id() + " takes the spare room: " + moves.reason());
                }
            }
        }
    }

    /** With nothing else under way and no rules, only a VM that waits for room can force a move. */
    private boolean isOptional(Operation operation) {
        List<VmRecord> vms = cluster.world().ensemble().truth(RecordKind.VMS);
        return operation.isBalance()
                || (operation.isForPlacement()
                        && vms.stream().noneMatch(SpareRoomIsKept::waitsForRoom)
                        && vms.stream().anyMatch(vm -> goesToPreferredOwner(vm, operation)));
    }

    private static boolean waitsForRoom(VmRecord vm) {
        return vm.phase() instanceof Phase.Stopped
                && vm.desired() == DesiredState.RUNNING
                && !vm.failed()
                && vm.spec().failsOver();
    }

    private static boolean goesToPreferredOwner(VmRecord vm, Operation operation) {
        return operation.step(vm.id()).isPresent()
                && operation
                        .target()
                        .filter(vm.spec().preferredOwners()::contains)
                        .isPresent();
    }

    /** Whether room is to be kept, all hosts are in service, and nothing else is under way. */
    private boolean isCalm(Operation moves) {
        Ensemble records = cluster.world().ensemble();
        return records.truth(RecordKey.CONFIG)
                        .filter(settings -> settings.placement().spareHosts() > 0
                                && settings.failover().armed())
                        .isPresent()
                && records.truth(RecordKind.NODES).stream()
                        .allMatch(node -> node.mode() == NodeMode.ACTIVE && cluster.isRenewing(node.id()))
                && records.truth(RecordKind.OPERATIONS).stream()
                        .allMatch(other -> other.state().isFinal() || other.id().equals(moves.id()));
    }
}
