package io.drover.sim.model;

import java.util.function.Predicate;

/**
 * A condition that holds in every reachable state.
 *
 * @param name the guarantee it expresses
 */
record StateInvariant(String name, Predicate<State> holds) {}
