package io.drover.engine.agent;

import java.util.Set;

/**
 * A state whose enum has a table of the states that may follow it.
 *
 * <p>Answers come late and twice, so the class that owns a state takes every event in every state, and ignores those
 * that mean nothing there. Only a mistake in that class can break the table. Its test tries the events in every order.
 */
interface CheckedState<S extends CheckedState<S>> {
    /** Returns the other states that may follow this one. Staying is always allowed. */
    Set<S> successors();

    /**
     * Returns the next state.
     *
     * @throws IllegalStateException if it may not follow this one
     */
    default S to(S next) {
        if (!equals(next) && !successors().contains(next)) {
            throw new IllegalStateException(
                    getClass().getName() + ": " + next + " after " + this + " (expected: one of " + successors() + ")");
        }
        return next;
    }
}
