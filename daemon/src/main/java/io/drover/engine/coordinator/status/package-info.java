/** What operators are told about VMs, rules and the quorum. */
@NullMarked
package io.drover.engine.coordinator.status;

import org.jspecify.annotations.NullMarked;
