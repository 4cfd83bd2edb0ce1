/** Chooses where a VM starts or moves to, and in which order. It knows neither of the two layers above. */
@NullMarked
package io.drover.engine.coordinator.scheduling.targets;

import org.jspecify.annotations.NullMarked;
