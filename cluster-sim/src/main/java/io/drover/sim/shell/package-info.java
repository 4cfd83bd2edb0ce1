/** Runs the production node in the simulated world through adapters. */
@NullMarked
package io.drover.sim.shell;

import org.jspecify.annotations.NullMarked;
