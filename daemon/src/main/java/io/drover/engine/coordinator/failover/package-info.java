/** Detects dead nodes, proves that they are dead, and manages the voter set. */
@NullMarked
package io.drover.engine.coordinator.failover;

import org.jspecify.annotations.NullMarked;
