package io.drover.runtime;

import io.drover.engine.coordinator.status.Validation;
import io.drover.engine.coordinator.view.ClusterView;
import java.time.Duration;

/**
 * Spares a large cluster a validation for each status: one is used again for a millisecond per VM. Thread-safe.
 */
final class Validations {
    private Validation last = Validation.NONE;
    private long goodUntil = System.nanoTime();

    synchronized Validation of(ClusterView view) {
        if (System.nanoTime() - goodUntil >= 0) {
            last = Validation.of(view);
            goodUntil = System.nanoTime() + Duration.ofMillis(view.vms().size()).toNanos();
        }
        return last;
    }
}
