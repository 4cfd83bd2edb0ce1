package io.drover.engine.coordinator;

import io.drover.model.Operation;
import io.drover.model.OperationId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Decides what the cluster does next. Level-triggered: each round looks at everything and proposes what is missing, and
 * remembers nothing, so that a round may be lost, repeated, or made by another coordinator.
 */
public final class Coordinator {
    /** Finished operations that are kept at most, whatever their age. */
    public static final int OPERATIONS_KEPT = 500;

    /** Steps of finished operations that are kept at most: some twenty drains of the largest node. */
    static final int STEPS_KEPT = 20_000;

    private Coordinator() {}

    /**
     * One round.
     *
     * @param view everything that is known
     * @return what to store, each proposal on its own; in the order in which they should be tried
     */
    public static List<Proposal> decide(ClusterView view) {
        Draft draft = new Draft(view);
        if (SafeMode.advance(draft)) {
            return draft.proposals();
        }
        Fencing.advance(draft);
        Voters.advance(draft);
        Quarantine.advance(draft);
        Failover.release(draft);
        draft.running().forEach(operation -> Operations.advance(draft, operation));
        Figures.amend(draft);
        Operations.closeDrains(draft);
        // Its first moves come in the next round: an operation is stored before anything is done in its name.
        Leaving.advance(draft);
        Homecoming.advance(draft);
        Evacuations.advance(draft);
        Starts.whatShouldRun(draft);
        Starts.reassignUnclaimed(draft);
        StopRequests.advance(draft);
        StopFailures.advance(draft);
        RuleRepair.advance(draft);
        Failback.advance(draft);
        Arming.advance(draft);
        LeaseChanges.advance(draft);
        Leaving.takeBack(draft);
        // Last: it must not bring forward what else the round writes about nodes.
        StrangerNotes.advance(draft);
        forgetOld(draft);
        return draft.proposals();
    }

    /** The name of this coordinator's next operation. */
    public static OperationId nextOperation(ClusterView view) {
        return nextOperation(view.epoch(), view.operations().keySet());
    }

    /** The same, beside these operations. */
    static OperationId nextOperation(long epoch, Set<OperationId> operations) {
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

    private static void forgetOld(Draft draft) {
        List<Operation> finished = new ArrayList<>(draft.operations().stream()
                .filter(operation -> operation.state().isFinal())
                .sorted(Comparator.comparing(Coordinator::endOf).reversed())
                .toList());
        Instant oldest = draft.view().now().minus(draft.view().settings().operationsKept());
        int steps = 0;
        for (int i = 0; i < finished.size(); i++) {
            steps += finished.get(i).steps().size();
            boolean old = endOf(finished.get(i)).isBefore(oldest);
            if ((old || i >= OPERATIONS_KEPT || steps > STEPS_KEPT) && !isNewest(draft, finished.get(i))) {
                draft.forget(finished.get(i).id());
            }
        }
    }

    private static Instant endOf(Operation operation) {
        return operation.finishedAt().orElse(operation.createdAt());
    }

    /** The newest of this coordinator is kept whatever its age, for its number must not be given again. */
    private static boolean isNewest(Draft draft, Operation operation) {
        ClusterView view = draft.view();
        return operation
                .id()
                .value()
                .equals(view.epoch() + "-"
                        + lastNumber(view.epoch(), view.operations().keySet()));
    }
}
