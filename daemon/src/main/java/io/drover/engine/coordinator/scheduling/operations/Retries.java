package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.model.ClusterSettings;
import io.drover.model.MoveKind;
import io.drover.model.Operation;
import io.drover.model.OperationStep;
import io.drover.model.StepState;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a move that did not succeed is tried again. */
final class Retries {
    private Retries() {}

    /** Retries or fails the step after an attempt that did not move the VM. */
    static OperationStep again(
            Round round, Operation operation, OperationStep step, String why, String remedy, boolean retryable) {
        ClusterSettings settings = round.view().settings();
        Instant now = round.view().now();
        boolean exhausted = step.attempts() - step.attemptsPutOff() >= settings.attemptsPerStep()
                && operation.deadline().isEmpty();
        if (operation.isForShutdown() && !operation.cancelRequested()) {
            // The host will not wait, so a VM that fails to migrate live is restarted elsewhere.
            OperationStep next = exhausted ? step.by(MoveKind.RESTART) : step;
            return next.retry(step.target(), now.plus(settings.delayAfter(step.attempts())), why, remedy);
        }
        // A balance is not worth a second attempt.
        boolean onlyTarget = operation.isBalance() || (operation.target().isPresent() && !retryable);
        if (exhausted || onlyTarget || operation.cancelRequested()) {
            StepState end = operation.cancelRequested() ? StepState.CANCELLED : StepState.FAILED;
            return step.ended(end, now, why, remedy, Optional.empty());
        }
        return step.retry(step.target(), now.plus(settings.delayAfter(step.attempts())), why, remedy);
    }
}
