package io.drover.engine.migration;

import io.drover.model.vm.MigrationResult;

/**
 * A target's refusal to accept a guest.
 *
 * @param cause the category
 * @param text the reason, with figures
 * @param remedy the suggested fix; may be empty
 * @param isRetryable whether the same offer may succeed later
 */
public record Refusal(RefusalCause cause, String text, String remedy, boolean isRetryable) {
    /** Returns how this refusal ends the attempt, with the given reason. */
    AttemptFailure ending(String reason) {
        return cause == RefusalCause.NO_SLOT
                ? AttemptFailure.noSlot(reason, remedy)
                : new AttemptFailure(MigrationResult.Outcome.FAILED, reason, remedy, isRetryable);
    }
}
