package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.model.operation.MigrationFigures;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.StepState;
import io.drover.model.vm.MigrationResult;
import io.drover.model.vm.VmRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * Updates the statistics of finished migrations. The target commits with partial figures to avoid delaying the move.
 * Only the source sees the whole blackout, and it writes the full figures to the VM's record shortly afterwards.
 */
public final class MoveFigures {
    /** Figures that arrive later than this are ignored. */
    private static final Duration LATE = Duration.ofMinutes(1);

    private MoveFigures() {}

    public static void amend(Round round) {
        for (Operation operation : round.operations()) {
            boolean recent = operation
                    .finishedAt()
                    .map(end -> Duration.between(end, round.view().now()).compareTo(LATE) < 0)
                    .orElse(true);
            if (recent && lacksFigures(round, operation)) {
                round.put(operation.mapSteps(step ->
                        figures(round, operation, step).map(step::withResult).orElse(step)));
            }
        }
    }

    private static boolean lacksFigures(Round round, Operation operation) {
        for (OperationStep step : operation.steps()) {
            Optional<MigrationFigures> found = figures(round, operation, step);
            if (found.isPresent() && !found.equals(step.result())) {
                return true;
            }
        }
        return false;
    }

    private static Optional<MigrationFigures> figures(Round round, Operation operation, OperationStep step) {
        if (step.state() != StepState.DONE || step.result().isEmpty()) {
            return Optional.empty();
        }
        return round.vm(step.vm())
                .flatMap(VmRecord::lastMigration)
                .filter(last -> last.operation().equals(operation.id())
                        && last.attempt() == step.attempts()
                        && last.outcome() == MigrationResult.Outcome.SUCCEEDED)
                .map(MigrationFigures::of);
    }
}
