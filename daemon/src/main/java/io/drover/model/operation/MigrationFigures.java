package io.drover.model.operation;

import io.drover.model.vm.MigrationResult;
import java.time.Duration;

/**
 * Statistics of a migration.
 *
 * @param blackout an upper bound on the guest's downtime, as seen by the source
 * @param duration from the offer to the commit
 * @param hypervisorTime the copy time reported by the hypervisor
 * @param bytes bytes sent
 */
public record MigrationFigures(Duration blackout, Duration duration, Duration hypervisorTime, long bytes) {
    public static MigrationFigures of(MigrationResult result) {
        return new MigrationFigures(result.blackout(), result.duration(), result.hypervisorTime(), result.bytes());
    }
}
