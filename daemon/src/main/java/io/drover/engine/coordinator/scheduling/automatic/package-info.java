/** Begins what nobody has asked for: evacuations, failback, rule repair, balance, and making room. */
@NullMarked
package io.drover.engine.coordinator.scheduling.automatic;

import org.jspecify.annotations.NullMarked;
