package io.drover.sim.kernel;

import java.time.Duration;
import java.time.Instant;

/** A node's clocks: a monotonic one that runs slightly fast or slow, and a wall clock. */
public final class Clock {
    private static final Instant BEGINNING = Instant.parse("2026-01-01T00:00:00Z");
    private static final long MILLION = 1_000_000;

    private final Kernel kernel;
    private long offset;
    private long since;
    private int ppm;
    private long wallOffset;
    private long slept;
    private Duration stepped = Duration.ZERO;

    /**
     * Creates a clock.
     *
     * @param offset the initial monotonic time, in nanoseconds
     * @param wallOffset the wall clock's error, in nanoseconds
     * @param ppm how fast it runs, in parts per million; negative means slow
     */
    public Clock(Kernel kernel, long offset, long wallOffset, int ppm) {
        this.kernel = kernel;
        this.offset = offset;
        this.wallOffset = wallOffset - offset;
        this.ppm = ppm;
        this.since = kernel.now();
    }

    /** Returns the monotonic time, in nanoseconds from an arbitrary origin. */
    public long read() {
        long real = kernel.now() - since;
        return offset + real + scaled(real);
    }

    private long scaled(long nanos) {
        return nanos / MILLION * ppm + nanos % MILLION * ppm / MILLION;
    }

    /** Returns the agent's time: the wall clock without its steps. */
    public Instant instant() {
        return BEGINNING.plusNanos(read() + wallOffset);
    }

    /** Returns the time that the host shows. */
    public Instant wallTime() {
        return instant().plus(stepped);
    }

    /** Sets the wall clock forward, or back if the size is negative. */
    public void step(Duration size) {
        stepped = stepped.plus(size);
    }

    /** Converts a duration on this clock to real time, rounding up. */
    public long real(long shown) {
        return ppm == 0 ? shown : shown - scaled(shown) + scaled(scaled(shown)) + 1;
    }

    /** Records that the host was asleep for this long, while the monotonic clock went on. */
    public void sleptFor(long nanos) {
        slept += nanos;
    }

    /** Returns how much of the monotonic time the host was asleep, in nanoseconds. */
    public long slept() {
        return slept;
    }

    /** Changes the clock's rate from now on. */
    public void drift(int ppm) {
        offset = read();
        since = kernel.now();
        this.ppm = ppm;
    }
}
