/** The status of VMs, rules and the quorum, as shown to operators. */
@NullMarked
package io.drover.engine.coordinator.status;

import org.jspecify.annotations.NullMarked;
