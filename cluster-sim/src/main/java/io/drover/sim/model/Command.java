package io.drover.sim.model;

import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A guarded command: a possible next step in every state where its watchdog process holds.
 *
 * @param name the text shown in a counterexample
 */
record Command(String name, Predicate<State> watchdog, Consumer<State> effect) {}
