package io.drover.runtime.host;

import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The host's monotonic clock for leases, in nanoseconds. It keeps running during suspend, so a process that wakes up
 * knows its lease has ended. Processes on one host can compare values, which differ by less than the 10 ms resolution
 * of the kernel's uptime.
 *
 * <p>On Linux {@link System#nanoTime} stops during suspend, so the uptime is read as well. On Windows it keeps running.
 * Thread-safe.
 */
public final class HostTime implements LongSupplier {
    private static final long ASK_EVERY = 10_000_000L;

    private final @Nullable FileChannel age;
    private final LongSupplier clock;
    private long askedAt;
    private long suspended;

    public HostTime() {
        this(Path.of("/proc/uptime"), System::nanoTime);
    }

    /**
     * Creates a clock from the given sources.
     *
     * @param age a file that starts with the uptime in seconds; need not exist
     * @param clock may stop while the host is suspended
     */
    public HostTime(Path age, LongSupplier clock) {
        this.age = open(age);
        this.clock = clock;
        this.askedAt = clock.getAsLong();
        this.suspended = ask();
    }

    private static @Nullable FileChannel open(Path age) {
        try {
            return FileChannel.open(age);
        } catch (IOException e) {
            return null; // Not Linux.
        }
    }

    @Override
    public synchronized long getAsLong() {
        long now = clock.getAsLong();
        refresh(now);
        return now + suspended;
    }

    private void refresh(long now) {
        if (age != null && now - askedAt >= ASK_EVERY) {
            askedAt = now;
            // Uptime is truncated to hundredths of a second, so the largest difference is the most accurate.
            suspended = Math.max(suspended, ask());
        }
    }

    /** Returns a thread-safe source of the host's total time asleep, in nanoseconds. This call may load native code. */
    public LongSupplier sleep() {
        return File.separatorChar == '\\' ? WindowsSleep.open() : this::suspended;
    }

    private synchronized long suspended() {
        refresh(clock.getAsLong());
        return suspended;
    }

    /** Returns how far the uptime is ahead of the clock, or 0 if unknown. */
    private long ask() {
        ByteBuffer text = ByteBuffer.allocate(32);
        try {
            if (age == null || age.read(text, 0) <= 0) {
                return 0;
            }
            String seconds = new String(text.array(), 0, text.position(), StandardCharsets.US_ASCII).split(" ", 2)[0];
            return (long) (Double.parseDouble(seconds) * 1e9) - clock.getAsLong();
        } catch (IOException | NumberFormatException e) {
            return 0;
        }
    }
}
