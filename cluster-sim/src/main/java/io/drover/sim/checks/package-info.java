/**
 * The invariants that must hold after every step. Each is a separate class and checks the ground truth, not what any
 * node believes.
 */
@NullMarked
package io.drover.sim.checks;

import org.jspecify.annotations.NullMarked;
