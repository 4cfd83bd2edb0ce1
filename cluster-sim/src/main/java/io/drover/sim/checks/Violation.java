package io.drover.sim.checks;

import io.drover.sim.kernel.Journal;

/**
 * A violated invariant.
 *
 * @param atNanos in virtual time
 * @param text what happened
 */
public record Violation(String invariant, long atNanos, String text) {
    @Override
    public String toString() {
        return invariant + " at " + Journal.seconds(atNanos) + ": " + text;
    }
}
