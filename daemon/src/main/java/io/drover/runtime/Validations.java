package io.drover.runtime;

import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import io.drover.platform.polling.MonotonicClock;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the last validation while the cluster does not change. In a large cluster that does, one is still used again for a
 * millisecond per VM. Thread-safe.
 */
final class Validations {
    /** Ages and measurements are not compared, and count after this long at the latest. */
    private static final Duration UNCHANGED_KEPT = Duration.ofSeconds(30);

    private @Nullable ClusterView validated;
    private Validation last = Validation.NONE;
    private long madeAt;

    synchronized Validation of(ClusterView view) {
        if (validated == null || !isGoodFor(view, validated)) {
            last = Validation.of(view);
            validated = view;
            madeAt = MonotonicClock.SYSTEM.nanos();
        }
        return last;
    }

    private boolean isGoodFor(ClusterView view, ClusterView before) {
        long age = MonotonicClock.SYSTEM.nanos() - madeAt;
        return age < Duration.ofMillis(view.vms().size()).toNanos()
                || (age < UNCHANGED_KEPT.toNanos() && view.isIdleSince(before));
    }
}
