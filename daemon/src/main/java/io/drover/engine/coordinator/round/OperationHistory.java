package io.drover.engine.coordinator.round;

import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.OperationId;
import io.drover.model.VmId;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Numbers new operations and deletes old ones. */
public final class OperationHistory {
    /** Maximum number of finished operations to keep, regardless of age. */
    public static final int OPERATIONS_KEPT = 500;

    /** Maximum number of steps to keep across finished operations: about 20 drains of the largest node. */
    public static final int STEPS_KEPT = 20_000;

    private OperationHistory() {}

    /** Returns the id for this coordinator's next operation. */
    public static OperationId nextOperation(ClusterView view) {
        return nextOperation(view.epoch(), view.operations().keySet());
    }

    /** Returns the next id in an epoch, given the existing operations. */
    public static OperationId nextOperation(long epoch, Set<OperationId> operations) {
        return new OperationId(epoch + "-" + (lastNumber(epoch, operations) + 1));
    }

    private static long lastNumber(long epoch, Set<OperationId> operations) {
        String prefix = epoch + "-";
        return operations.stream()
                .map(OperationId::value)
                .filter(name -> name.startsWith(prefix))
                .map(name -> name.substring(prefix.length()))
                .filter(number -> number.matches("[0-9]{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    /** Deletes finished operations that exceed the age or count limits. */
    public static void forgetOld(Round round) {
        List<Operation> finished = new ArrayList<>(round.operations().stream()
                .filter(operation -> operation.state().isFinal())
                .sorted(Comparator.comparing(OperationHistory::endOf).reversed())
                .toList());
        Instant oldest = round.view().now().minus(round.view().settings().operationsKept());
        int steps = 0;
        for (int i = 0; i < finished.size(); i++) {
            steps += finished.get(i).steps().size() + finished.get(i).roles().size();
            boolean old = endOf(finished.get(i)).isBefore(oldest);
            if ((old || i >= OPERATIONS_KEPT || steps > STEPS_KEPT) && !isNewest(round, finished.get(i))) {
                round.forget(finished.get(i).id());
            }
        }
    }

    private static Instant endOf(Operation operation) {
        return operation.finishedAt().orElse(operation.createdAt());
    }

    /** This coordinator's newest operation is always kept, so that its number is not reused. */
    private static boolean isNewest(Round round, Operation operation) {
        ClusterView view = round.view();
        return operation
                .id()
                .value()
                .equals(view.epoch() + "-"
                        + lastNumber(view.epoch(), view.operations().keySet()));
    }

    /** Returns the VMs of the automatic moves that are running, or ended within this time. */
    public static Set<VmId> movedAutomatically(Round round, Duration time) {
        Instant since = round.view().now().minus(time);
        return round.operations().stream()
                .filter(operation -> operation.isForPlacement()
                        && operation.finishedAt().map(since::isBefore).orElse(true))
                .flatMap(operation -> operation.steps().stream())
                .map(OperationStep::vm)
                .collect(Collectors.toSet());
    }
}
