/** Which node is dead, why that is certain, and whose votes count. */
@NullMarked
package io.drover.engine.coordinator.failover;

import org.jspecify.annotations.NullMarked;
