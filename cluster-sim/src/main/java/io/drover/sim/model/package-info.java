/**
 * A formal model of leases, failovers, migrations and voter changes, with an exhaustive search. It has guarded commands
 * over a few small variables ({@link io.drover.sim.model.Protocol}), every state they reach, and for each rule a
 * {@link io.drover.sim.model.Mutant} that omits it. It describes {@code io.drover.engine.lease},
 * {@code engine.coordinator} and {@code engine.migration} but shares no code with them. See
 * docs/design/simulator.md for its scope.
 */
@NullMarked
package io.drover.sim.model;

import org.jspecify.annotations.NullMarked;
