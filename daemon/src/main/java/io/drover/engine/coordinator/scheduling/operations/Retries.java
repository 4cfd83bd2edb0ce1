package io.drover.engine.coordinator.scheduling.operations;

import io.drover.engine.coordinator.round.Round;
import io.drover.engine.coordinator.scheduling.targets.PlannedFailoverPermission;
import io.drover.model.TimeOrder;
import io.drover.model.operation.Operation;
import io.drover.model.operation.OperationKind;
import io.drover.model.operation.OperationStep;
import io.drover.model.operation.Purpose;
import io.drover.model.operation.StepState;
import io.drover.model.remedy.Remedy;
import io.drover.model.settings.ClusterSettings;
import io.drover.model.update.Immovable;
import io.drover.model.vm.MoveKind;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a move that did not succeed is tried again, and when a drain uses its fallback instead. */
final class Retries {
    /** A rolling update's deadline is hours away. These further attempts bridge a fault of several minutes. */
    private static final int EXTRA_ATTEMPTS_OF_UPDATE = 7;

    private Retries() {}

    /**
     * Retries or fails the step after an attempt that did not move the VM. {@link KeptSteps} applies the drain's {@link
     * Immovable} to a failed step.
     */
    static OperationStep again(
            Round round, Operation operation, OperationStep step, String why, Remedy remedy, boolean retryable) {
        ClusterSettings settings = round.view().settings();
        Instant now = round.view().now();
        if (operation.cancelRequested()) {
            return step.ended(StepState.CANCELLED, now, why, remedy, Optional.empty());
        }
        Instant nextAt = now.plus(settings.delayAfter(step.attempts()));
        boolean mayRestart = mayRestart(round, operation, step);
        boolean mayFailOver = step.kind() == MoveKind.LIVE
                && round.vm(step.vm())
                        .filter(vm -> PlannedFailoverPermission.isPermitted(round.view(), operation, vm))
                        .isPresent();
        boolean hasFallback = mayRestart || mayFailOver || operation.policy().immovable() != Immovable.FAIL;
        int extraAttempts = step.attempts() - step.attemptsPutOff() - settings.attemptsPerStep();
        boolean hasUsedAttempts = extraAttempts >= 0;
        boolean waitsForDeadline = operation.deadline().isPresent()
                && (operation.purpose() != Purpose.ROLLING_UPDATE || extraAttempts < EXTRA_ATTEMPTS_OF_UPDATE);
        boolean exhausted = hasFallback
                ? hasUsedAttempts || leavesNoTimeForFallback(round, operation, step, nextAt)
                : hasUsedAttempts && !waitsForDeadline;
        // A balance is not worth a second attempt.
        boolean onlyTarget = operation.isBalance() || (operation.target().isPresent() && !retryable);
        // The next attempt would run into the same limit.
        boolean isOutOfTime = !retryable
                && !settings.extendsMigrations()
                && step.startedAt()
                        .filter(began -> !now.isBefore(began.plus(settings.migrationTimeout())))
                        .isPresent();
        if (!exhausted && !onlyTarget && !isOutOfTime) {
            return step.retry(step.target(), nextAt, why, remedy);
        }
        if (mayFailOver) {
            return byRestart(round, step, why, remedy).byPlannedFailover();
        }
        if (mayRestart && operation.isForShutdown() && step.kind() == MoveKind.LIVE) {
            // ShutdownSteps decides whether the VM can be saved.
            return byRestart(round, step, why, remedy).by(MoveKind.QUICK);
        }
        return mayRestart
                ? byRestart(round, step, why, remedy)
                : step.ended(StepState.FAILED, now, why, remedy, Optional.empty());
    }

    /** Returns whether a VM whose move has failed may be restarted elsewhere. A host shutdown never gives up. */
    static boolean mayRestart(Round round, Operation operation, OperationStep step) {
        boolean isForced = operation.kind() == OperationKind.DRAIN
                && operation.policy().force()
                && step.kind() == MoveKind.LIVE
                && round.vm(step.vm())
                        .filter(vm -> vm.spec().traits().pin().isEmpty())
                        .isPresent();
        return !operation.cancelRequested() && (isForced || operation.isForShutdown());
    }

    /** Returns a step that restarts the VM elsewhere, with a full set of attempts. */
    static OperationStep byRestart(Round round, OperationStep step, String why, Remedy remedy) {
        return step.by(MoveKind.RESTART)
                .withFreshAttempts()
                .retry(step.target(), round.view().now(), why, remedy);
    }

    /** Returns whether another attempt that fails as slowly as the last would end too close to the deadline. */
    private static boolean leavesNoTimeForFallback(
            Round round, Operation operation, OperationStep step, Instant nextAt) {
        if (operation.deadline().isEmpty() || step.attempts() == step.attemptsPutOff()) {
            return false;
        }
        Instant now = round.view().now();
        Duration lastAttempt = Duration.between(step.startedAt().orElse(now), now);
        Instant nextEnd = nextAt.plus(lastAttempt);
        Instant deadline = operation.deadline().get();
        // Live migration gets at least the first half of a short deadline.
        Instant halfway =
                deadline.minus(Duration.between(operation.createdAt(), deadline).dividedBy(2));
        return nextEnd.isAfter(
                TimeOrder.later(halfway, deadline.minus(round.view().settings().shutdownTimeout())));
    }
}
