/**
 * Judges hosts and guests that are failing but not dead. The moves and restarts that follow are in {@code
 * scheduling.automatic}. docs/health.md has the rules.
 */
@NullMarked
package io.drover.engine.coordinator.health;

import org.jspecify.annotations.NullMarked;
