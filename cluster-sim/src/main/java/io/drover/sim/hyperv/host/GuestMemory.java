package io.drover.sim.hyperv.host;

import java.time.Instant;

/** The contents of a VM's memory, which move with it. Not thread-safe. */
final class GuestMemory {
    final long boot;
    final Instant bootedAt;
    long counter;

    GuestMemory(long boot, Instant bootedAt) {
        this.boot = boot;
        this.bootedAt = bootedAt;
    }

    GuestMemory copy() {
        GuestMemory copy = new GuestMemory(boot, bootedAt);
        copy.counter = counter;
        return copy;
    }
}
