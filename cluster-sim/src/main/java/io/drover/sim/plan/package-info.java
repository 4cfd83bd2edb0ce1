/** Runs the coordinator's planner on problems in files, without a cluster. */
@NullMarked
package io.drover.sim.plan;

import org.jspecify.annotations.NullMarked;
