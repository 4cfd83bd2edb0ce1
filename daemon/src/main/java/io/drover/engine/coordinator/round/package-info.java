/** One round of decisions, and the changes to records that it proposes. */
@NullMarked
package io.drover.engine.coordinator.round;

import org.jspecify.annotations.NullMarked;
