/** VM placement and the operations that carry it out. */
@NullMarked
package io.drover.engine.coordinator.scheduling;

import org.jspecify.annotations.NullMarked;
