package io.drover.config;

/**
 * A subnet over which migrations may arrive.
 *
 * @param subnet its first address and prefix length in canonical form, such as {@code 10.20.0.0/24}
 * @param priority Hyper-V's metric, from 0 to 4294967295; the lowest is preferred, and equal values rank equally
 */
public record MigrationNetwork(String subnet, long priority) {
    /** The highest priority number. */
    public static final long PRIORITY_MAX = 0xFFFF_FFFFL;

    /**
     * Validates the priority.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public MigrationNetwork {
        if (priority < 0 || priority > PRIORITY_MAX) {
            throw new IllegalArgumentException(
                    "priority of network " + subnet + ": " + priority + " (expected: 0 to " + PRIORITY_MAX + ")");
        }
    }
}
