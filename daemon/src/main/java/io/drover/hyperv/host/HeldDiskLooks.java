package io.drover.hyperv.host;

import io.drover.model.DiskAccess;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Spares Hyper-V the looks at a disk that another host has open. Each of those fails, and may be logged as an error. So
 * Hyper-V is asked once a minute, and in between it is enough that the agent sees the file. Thread-safe.
 */
final class HeldDiskLooks {
    private static final long ASK_AGAIN_NANOS = Duration.ofMinutes(1).toNanos();

    private final Predicate<String> isSeen;
    private final LongSupplier nanos;
    private final Map<String, Long> heldAt = new ConcurrentHashMap<>();

    /** @param isSeen reads a file's attributes, which no handle of another host stands in the way of */
    HeldDiskLooks(Predicate<String> isSeen, LongSupplier nanos) {
        this.isSeen = isSeen;
        this.nanos = nanos;
    }

    DiskAccess access(String path, Supplier<DiskAccess> askHost) {
        long now = nanos.getAsLong();
        heldAt.values().removeIf(at -> now - at >= ASK_AGAIN_NANOS);
        if (heldAt.containsKey(path) && isSeen.test(path)) {
            return DiskAccess.IN_USE;
        }
        heldAt.remove(path);
        DiskAccess found = askHost.get();
        if (found == DiskAccess.IN_USE) {
            heldAt.put(path, now);
        }
        return found;
    }
}
