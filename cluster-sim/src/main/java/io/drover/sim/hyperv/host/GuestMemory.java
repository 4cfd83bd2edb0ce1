package io.drover.sim.hyperv.host;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The contents of a VM's memory, which move with it. Not thread-safe. */
final class GuestMemory {
    final long boot;
    final Instant bootedAt;
    long counter;

    /** The MiB that dynamic memory has given it; 0 while it has its startup size. */
    long assigned;

    /** The key-value items that it reports in place of the usual ones. */
    final Map<String, String> items = new TreeMap<>();

    GuestMemory(long boot, Instant bootedAt) {
        this.boot = boot;
        this.bootedAt = bootedAt;
    }

    GuestMemory copy() {
        GuestMemory copy = new GuestMemory(boot, bootedAt);
        copy.counter = counter;
        copy.assigned = assigned;
        copy.items.putAll(items);
        return copy;
    }
}
