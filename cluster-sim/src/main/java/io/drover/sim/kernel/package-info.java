/**
 * Virtual time: event scheduling, seeded randomness, drifting clocks, and processes that freeze, die and restart.
 * Single-threaded; the same seed gives the same run.
 */
@NullMarked
package io.drover.sim.kernel;

import org.jspecify.annotations.NullMarked;
