package io.drover.sim.hyperv.host;

import java.time.Duration;

/**
 * The network that carries memory and disks.
 *
 * @param mibPerSecond the bandwidth, divided among the transfers in progress when a transfer starts
 * @param dirtyMibPerSecond the rate at which a guest dirties memory during the copy
 */
public record MigrationLink(long mibPerSecond, long dirtyMibPerSecond) {
    private static final int ROUNDS_MAX = 10;
    private static final long REST_MIB = 32;

    /** Returns the time to copy memory in rounds, until little is left or the rounds run out. */
    Duration memory(long mib, int sharedBy) {
        double rate = Math.max(1.0, mibPerSecond / (double) Math.max(1, sharedBy));
        double left = mib;
        double seconds = 0;
        for (int round = 0; round < ROUNDS_MAX && left > REST_MIB; round++) {
            double length = left / rate;
            seconds += length;
            left = Math.min(left, dirtyMibPerSecond * length);
        }
        return Duration.ofMillis((long) ((seconds + left / rate) * 1000));
    }

    /** Returns the time to copy disks. */
    Duration storage(long mib, int sharedBy) {
        return Duration.ofMillis((long) (mib * 1000.0 * Math.max(1, sharedBy) / mibPerSecond));
    }
}
