package io.drover.model.vm;

import io.drover.model.NodeId;
import io.drover.model.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;

/**
 * The result of a migration.
 *
 * @param operation the operation it belongs to
 * @param attempt the operation's attempt number, from 1
 * @param reason why it did not succeed; empty on success
 * @param remedy what can be done about it; empty on success
 * @param retryable false if the same target would refuse again
 * @param blackout an upper bound on the guest's downtime, as seen by the source
 * @param duration from the offer to the commit
 * @param hypervisorTime the copy time reported by the hypervisor
 * @param bytes bytes sent
 */
@RecordBuilder
public record MigrationResult(
        OperationId operation,
        int attempt,
        NodeId source,
        NodeId target,
        Outcome outcome,
        String reason,
        String remedy,
        boolean retryable,
        Duration blackout,
        Duration duration,
        Duration hypervisorTime,
        long bytes) {

    /** How a migration can end. */
    public enum Outcome {
        /** The guest runs on the target. */
        SUCCEEDED,
        /** The guest runs on the source. */
        FAILED,
        /** The guest runs on the source, because one of the hosts had no free migration slot. Neither is at fault. */
        NO_SLOT,
        /** The guest runs on the source, as asked. */
        CANCELLED,
        /**
         * The guest may have run on a target that has since lost it. No other copy may resume, because the disks may
         * have changed. The guest restarts from its disks.
         */
        LOST
    }

    /** Returns this result after a restart from disk, which makes the copy left behind useless. */
    public MigrationResult outlived() {
        return outcome == Outcome.SUCCEEDED
                ? this
                : MigrationResultBuilder.builder(this).outcome(Outcome.LOST).build();
    }

    /** Creates the result of an attempt that did not move the guest. */
    public static MigrationResult notMoved(
            Phase.Migrating migration, Outcome outcome, String reason, String remedy, boolean retryable) {
        return new MigrationResult(
                migration.operation(),
                migration.attempt(),
                migration.source(),
                migration.target(),
                outcome,
                reason,
                remedy,
                retryable,
                Duration.ZERO,
                Duration.ZERO,
                Duration.ZERO,
                0);
    }
}
