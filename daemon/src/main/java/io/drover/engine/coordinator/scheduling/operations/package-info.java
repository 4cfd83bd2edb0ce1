/** Carries operations from their acceptance to their end, step by step. */
@NullMarked
package io.drover.engine.coordinator.scheduling.operations;

import org.jspecify.annotations.NullMarked;
