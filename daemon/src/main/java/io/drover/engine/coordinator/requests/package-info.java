/** Operator requests. Each is refused, previewed or accepted. */
@NullMarked
package io.drover.engine.coordinator.requests;

import org.jspecify.annotations.NullMarked;
