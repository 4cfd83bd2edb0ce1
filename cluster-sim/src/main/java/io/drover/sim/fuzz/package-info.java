/** Random histories: seeded faults and commands, their checks, and the shrinking of failing histories. */
@NullMarked
package io.drover.sim.fuzz;

import org.jspecify.annotations.NullMarked;
