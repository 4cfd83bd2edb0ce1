package io.drover.runtime.process;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;

/**
 * The clock an agent uses for decisions: the wall-clock time at startup, advanced by the monotonic clock. It never jumps, so
 * setting the wall clock neither ends nor extends a timeout.
 *
 * <p>Windows' time service does not steer the monotonic clock, which therefore drifts away by seconds in a week. So this clock
 * runs slightly faster or slower while the wall clock is within {@link #LARGEST_DRIFT}. Thread-safe, and takes no lock,
 * because the lease's thread reads it.
 */
public final class AgentClock implements InstantSource {
    /** A larger difference is a step, which would take too long to follow. It stays, and stored times are converted. */
    private static final Duration LARGEST_DRIFT = Duration.ofMinutes(1);

    /** A correction takes this many times its size. That is 500 ppm, which a timer's own rate may be off by. */
    private static final long SLOWNESS = 2_000;

    private final InstantSource wall;
    private final LongSupplier nanos;
    private final AtomicReference<Reading> last;

    private record Reading(long nanos, Instant instant) {}

    public AgentClock() {
        this(InstantSource.system(), System::nanoTime);
    }

    AgentClock(InstantSource wall, LongSupplier nanos) {
        this.wall = wall;
        this.nanos = nanos;
        this.last = new AtomicReference<>(new Reading(nanos.getAsLong(), wall.instant()));
    }

    @Override
    public Instant instant() {
        return last.updateAndGet(this::after).instant();
    }

    private Reading after(Reading before) {
        long now = nanos.getAsLong();
        long elapsed = Math.max(0, now - before.nanos());
        Instant steady = before.instant().plusNanos(elapsed);
        Duration behind = Duration.between(steady, wall.instant());
        long correction = behind.abs().compareTo(LARGEST_DRIFT) < 0
                ? Math.clamp(behind.toNanos(), -elapsed / SLOWNESS, elapsed / SLOWNESS)
                : 0;
        return new Reading(before.nanos() + elapsed, steady.plusNanos(correction));
    }
}
