package io.drover.engine.coordinator;

import io.drover.engine.coordinator.view.VmIndex;
import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.report.HostAbilities;
import io.drover.model.vm.Phase;
import io.drover.model.vm.VmRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An order to cancel a move attempt, for its source or, once that is gone, for its target. It is included in every
 * response to that node's reports until the attempt ends. It follows from records and reports, so it outlives the coordinator.
 *
 * @param operation the operation that moves the VM
 */
public record CancelOrder(VmId vm, OperationId operation, int attempt, String reason) {
    /** Returns all attempts that a node must cancel now. */
    public static List<CancelOrder> forSource(VmIndex vms, Map<OperationId, Operation> operations, NodeId source) {
        List<CancelOrder> orders = new ArrayList<>();

        for (VmRecord vm : vms.on(source)) {
            Optional<Try> found = tryFrom(vm, source);
            if (found.isEmpty()) {
                continue;
            }
            Optional<Operation> operation =
                    Optional.ofNullable(operations.get(found.get().operation()));
            boolean wanted = operation
                    .filter(known -> known.cancelRequested()
                            || known.step(vm.id())
                                    .filter(OperationStep::cancelRequested)
                                    .isPresent())
                    .isPresent();
            if (wanted) {
                orders.add(new CancelOrder(
                        vm.id(),
                        found.get().operation(),
                        found.get().attempt(),
                        operation.filter(Operation::cancelRequested).isPresent()
                                ? "its operation is cancelled"
                                : "cancelled by an operator or a deadline"));
            }
        }
        return orders;
    }

    /**
     * Returns the attempts whose target need not wait for an offer any longer.
     *
     * @param isGone whether a node is proved to run nothing
     */
    public static List<CancelOrder> forTarget(VmIndex vms, NodeId target, Predicate<NodeId> isGone) {
        List<CancelOrder> orders = new ArrayList<>();
        for (VmRecord vm : vms.on(target)) {
            if (vm.phase() instanceof Phase.Migrating migrating
                    && migrating.target().equals(target)
                    && isGone.test(migrating.source())) {
                orders.add(new CancelOrder(vm.id(), migrating.operation(), migrating.attempt(), "its source is gone"));
            }
        }
        return orders;
    }

    /**
     * Returns the migrations from a node whose target has lost a disk that does not move with the VM.
     *
     * @param hosts what each node has last reported
     */
    public static List<CancelOrder> forLostStorage(VmIndex vms, NodeId source, Function<NodeId, HostAbilities> hosts) {
        List<CancelOrder> orders = new ArrayList<>();
        for (VmRecord vm : vms.on(source)) {
            if (vm.phase() instanceof Phase.Migrating move && move.source().equals(source)) {
                hosts.apply(move.target()).lostDisks(vm.spec()).stream()
                        .filter(disk -> !move.storage().covers(disk))
                        .findFirst()
                        .ifPresent(disk -> orders.add(new CancelOrder(
                                vm.id(), move.operation(), move.attempt(), move.target() + " does not reach " + disk)));
            }
        }
        return orders;
    }

    private record Try(OperationId operation, int attempt) {}

    /** Returns the migration from this node, or storage move on it, that is in progress. */
    private static Optional<Try> tryFrom(VmRecord vm, NodeId source) {
        if (!vm.phase().node().equals(Optional.of(source))) {
            return Optional.empty();
        }
        if (vm.phase() instanceof Phase.Migrating migrating) {
            return Optional.of(new Try(migrating.operation(), migrating.attempt()));
        }
        return vm.storageMove().map(move -> new Try(move.operation(), move.attempt()));
    }
}
