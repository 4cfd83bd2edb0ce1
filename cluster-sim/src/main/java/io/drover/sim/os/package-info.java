/** Runs the operating system's commands. */
@NullMarked
package io.drover.sim.os;

import org.jspecify.annotations.NullMarked;
