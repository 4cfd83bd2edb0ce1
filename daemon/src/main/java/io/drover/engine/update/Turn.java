package io.drover.engine.update;

import io.drover.model.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * What a leader has learned about the current host. Immutable.
 *
 * @param ownDrain the update's drain, for coordinators up to release 0.4.0, which do not store it
 * @param drains how many drains the leader has begun
 * @param wasPaused whether the leader has seen the host paused since the turn last began
 * @param needsReboot whether the update command has asked for a reboot
 * @param isRebootPutOff whether the host has gone back into service without the reboot that it needs
 * @param failure why the host will count as failed once it is back in service
 */
@RecordBuilder
public record Turn(
        Optional<OperationId> ownDrain,
        int drains,
        boolean wasPaused,
        boolean needsReboot,
        boolean isRebootPutOff,
        Optional<String> failure)
        implements TurnBuilder.With {
    static final Turn NEW = new Turn(Optional.empty(), 0, false, false, false, Optional.empty());
}
