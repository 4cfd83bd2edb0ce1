package io.drover.sim.checks;

/**
 * A violated invariant.
 *
 * @param atNanos in virtual time
 * @param text what happened
 */
public record Violation(String invariant, long atNanos, String text) {}
