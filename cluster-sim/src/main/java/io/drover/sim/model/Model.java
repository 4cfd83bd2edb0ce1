package io.drover.sim.model;

import java.util.List;
import java.util.function.Consumer;

/**
 * The model that a search explores. It does not depend on the search.
 *
 * @param initial the only initial state
 * @param commands all possible steps
 * @param invariants conditions that must hold after each step
 * @param normalise maps a state to the representative of all states that differ only in names or in values that can
 *     never be read again
 */
record Model(
        StateLayout layout,
        State initial,
        List<Command> commands,
        List<StateInvariant> invariants,
        Consumer<State> normalise) {}
