package io.drover.engine.coordinator.status;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.automatic.DryRun;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.problem.Obstacle;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds what the waiting moves of operations wait for. Their records keep only a sentence, so this advances the
 * operations in a round that is never stored. Used by one thread, for one view.
 */
public final class StepObstacles {
    private final ClusterView view;
    private @Nullable Round dryRun;

    public StepObstacles(ClusterView view) {
        this.view = view;
    }

    /** Returns empty for a step that is no waiting move, is about to begin, or only waits for its next attempt. */
    public Optional<Obstacle> of(Operation operation, OperationStep step) {
        boolean isMove = operation.kind() != OperationKind.START && operation.kind() != OperationKind.STOP;
        // Without a coordinator the view has no reports, and every host would seem to be out of contact.
        return isMove && step.state() == StepState.WAITING && view.epoch() > 0
                ? dryRun().obstacle(operation.id(), step.vm())
                : Optional.empty();
    }

    private Round dryRun() {
        if (dryRun == null) {
            dryRun = DryRun.round(view);
        }
        return dryRun;
    }
}
