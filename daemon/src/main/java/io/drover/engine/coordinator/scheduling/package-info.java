/** Where VMs go, and the operations that take them there. */
@NullMarked
package io.drover.engine.coordinator.scheduling;

import org.jspecify.annotations.NullMarked;
