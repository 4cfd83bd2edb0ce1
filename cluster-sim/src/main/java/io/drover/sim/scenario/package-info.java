/** Scenario files: a cluster, what happens to it, and the expected outcome. */
@NullMarked
package io.drover.sim.scenario;

import org.jspecify.annotations.NullMarked;
