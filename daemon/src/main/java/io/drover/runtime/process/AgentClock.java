package io.drover.runtime.process;

import java.time.Instant;
import java.time.InstantSource;

/**
 * The clock an agent uses for decisions: the wall-clock time at startup, advanced by the monotonic clock. It never
 * jumps, so correcting the wall clock neither shortens nor extends a timeout. Thread-safe.
 */
public final class AgentClock implements InstantSource {
    private final Instant start = InstantSource.system().instant();
    private final long startNanos = System.nanoTime();

    @Override
    public Instant instant() {
        return start.plusNanos(System.nanoTime() - startNanos);
    }
}
