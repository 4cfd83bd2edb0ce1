package io.drover.engine.agent;

import io.drover.model.report.ClosedHandles;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How far this node has come in closing a fenced host's handles on one VM's files. */
final class ClosingAttempts {
    /** Until when the coordinator's confirmation of the fence is valid. */
    Instant confirmedUntil = Instant.MIN;

    Instant nextAt = Instant.MIN;

    /** When the start stops waiting for the file server; null before it has begun to wait. */
    @Nullable
    Instant startBy;

    boolean isStartReleased;

    /** The latest result; null if there is none. */
    @Nullable
    ClosedHandles last;

    /** The obstacle that an event has already reported. */
    String reported = "";
}
