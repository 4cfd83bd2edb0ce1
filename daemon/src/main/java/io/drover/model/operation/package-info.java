/** Long-running requests, such as drains, and their steps. */
@NullMarked
package io.drover.model.operation;

import org.jspecify.annotations.NullMarked;
