package io.drover.hyperv.calls;

import io.drover.hypervisor.HypervisorException;
import java.time.Duration;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A read of a host's setting that the VMs of one batch share. Its result may be three seconds old, so no safety check may rely on it. A failure is never shared. Blocks; thread-safe. */
public final class SharedRead<T> implements Supplier<T> {
    static final Duration KEPT = Duration.ofSeconds(3);

    private record Begun<T>(Supplier<T> result, long atNanos) {}

    private final Supplier<T> read;
    private final LongSupplier nanoTime;
    private @Nullable Begun<T> latest;

    public SharedRead(Supplier<T> read, LongSupplier nanoTime) {
        this.read = read;
        this.nanoTime = nanoTime;
    }

    @Override
    public T get() {
        Begun<T> used;
        boolean isOwn = false;
        synchronized (this) {
            if (latest == null || nanoTime.getAsLong() - latest.atNanos() > KEPT.toNanos()) {
                latest = new Begun<>(ReadAhead.of(read), nanoTime.getAsLong());
                isOwn = true;
            }
            used = latest;
        }
        try {
            return used.result().get();
        } catch (HypervisorException e) {
            if (isOwn) {
                throw e;
            }
            return read.get();
        }
    }
}
