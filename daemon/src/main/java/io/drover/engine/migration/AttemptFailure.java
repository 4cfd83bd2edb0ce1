package io.drover.engine.migration;

import io.drover.model.vm.MigrationResult;

/**
 * Why an attempt did not move the guest.
 *
 * @param outcome any but success
 * @param reason what went wrong, or who cancelled
 * @param remedy the suggested fix; may be empty
 * @param isRetryable false if the same target would refuse again
 */
public record AttemptFailure(MigrationResult.Outcome outcome, String reason, String remedy, boolean isRetryable) {
    /** The default remedy for a guest that neither host has. */
    static final String SEE_BOTH_HOSTS = "check the logs of both hosts before you move the VM again";

    /** A failure that a retry might avoid. */
    public static AttemptFailure failed(String reason, String remedy) {
        return new AttemptFailure(MigrationResult.Outcome.FAILED, reason, remedy, true);
    }

    /** A host has no free migration slot, so nothing was begun. */
    public static AttemptFailure noSlot(String reason, String remedy) {
        return new AttemptFailure(MigrationResult.Outcome.NO_SLOT, reason, remedy, true);
    }

    /** A failure that a retry would repeat. */
    public static AttemptFailure hopeless(String reason, String remedy) {
        return new AttemptFailure(MigrationResult.Outcome.FAILED, reason, remedy, false);
    }

    /** The target has lost the guest, and it is unknown whether the guest ran there. */
    public static AttemptFailure lost(String reason, String remedy) {
        return new AttemptFailure(MigrationResult.Outcome.LOST, reason, remedy, true);
    }

    /** The guest is on neither node and must be restarted. A retry could cost it another restart. */
    public static AttemptFailure vanished(String reason, String remedy) {
        return new AttemptFailure(MigrationResult.Outcome.LOST, reason, remedy, false);
    }

    /** A requested cancellation. */
    public static AttemptFailure cancelled(String why) {
        return new AttemptFailure(MigrationResult.Outcome.CANCELLED, why, "", true);
    }
}
