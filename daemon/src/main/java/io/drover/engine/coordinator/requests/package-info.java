/** What operators ask for: each request is refused, previewed or accepted. */
@NullMarked
package io.drover.engine.coordinator.requests;

import org.jspecify.annotations.NullMarked;
