package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import java.time.Duration;

/**
 * Asks a VM's owner to move its files while the VM stays in place. The request remains in the record until the owner
 * writes the result, so that a restarted agent continues it.
 *
 * @param operation the operation it belongs to
 * @param attempt the operation's attempt number, from 1
 * @param plan where the files go
 */
public record StorageMove(OperationId operation, int attempt, StoragePlan plan) {
    /**
     * Creates the result of this move.
     *
     * @param node the owner
     * @param reason why it did not succeed; empty on success
     */
    public MigrationResult result(
            NodeId node, MigrationResult.Outcome outcome, String reason, String remedy, Duration duration) {
        boolean isRetryable = outcome == MigrationResult.Outcome.FAILED || outcome == MigrationResult.Outcome.NO_SLOT;
        return new MigrationResult(
                operation,
                attempt,
                node,
                node,
                outcome,
                reason,
                remedy,
                isRetryable,
                Duration.ZERO,
                duration,
                duration,
                0);
    }
}
