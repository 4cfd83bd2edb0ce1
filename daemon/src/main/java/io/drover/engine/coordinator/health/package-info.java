/**
 * Judges hosts and guests that are failing but not dead. The moves and restarts that follow are in {@code
 * scheduling.automatic}. docs/monitoring.md has the rules.
 *
 * <h2>Where is it decided?</h2>
 *
 * <ul>
 *   <li>Which failing hosts take no VMs, and which are only avoided? {@link HealthTracker}.
 * </ul>
 */
@NullMarked
package io.drover.engine.coordinator.health;

import org.jspecify.annotations.NullMarked;
