package io.drover.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Identifies one boot of a host, because monotonic clocks restart on each boot. On Linux it derives from the kernel's
 * boot id. Elsewhere it is an arbitrary number passed from process to process; see {@link DeadlineFile#presentRun}.
 * Marks from version 0.1 and earlier are the time, in seconds, at which the monotonic clock was zero.
 *
 * @param value never 0
 */
public record BootMark(long value) {
    private static final Path LINUX = Path.of("/proc/sys/kernel/random/boot_id");

    /** Time-based marks from one boot differ by less than this. No host reboots this quickly. */
    private static final long TOLERANCE_SECONDS = 20;

    /** Time-based marks are below this value, and all others above. */
    private static final long TIMES_BELOW = 1L << 40;

    /** Returns the mark for the kernel's boot id, or empty if there is none. */
    public static Optional<BootMark> ofKernel() {
        try {
            if (Files.exists(LINUX)) {
                UUID id = UUID.fromString(
                        Files.readString(LINUX, StandardCharsets.US_ASCII).strip());
                return Optional.of(of(id));
            }
        } catch (IOException | IllegalArgumentException e) {
            // A system that only looks like Linux.
        }
        return Optional.empty();
    }

    /** Returns a new, unique mark. */
    static BootMark fresh() {
        return of(UUID.randomUUID());
    }

    private static BootMark of(UUID id) {
        long mixed = id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        return new BootMark((mixed & Long.MAX_VALUE) | TIMES_BELOW);
    }

    /** Returns whether both marks belong to the same boot. */
    public boolean isSame(BootMark other) {
        boolean areTimes = value < TIMES_BELOW && other.value < TIMES_BELOW;
        return areTimes ? Math.abs(value - other.value) <= TOLERANCE_SECONDS : value == other.value;
    }
}
