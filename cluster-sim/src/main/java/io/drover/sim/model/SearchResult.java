package io.drover.sim.model;

import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param states number of distinct states reached
 * @param depth minimum number of steps to the last state
 * @param isComplete whether every reachable state was reached
 * @param violation the shortest path to a forbidden state
 */
public record SearchResult(int states, int depth, boolean isComplete, Optional<Violation> violation) {
    /**
     * A counterexample.
     *
     * @param broken the violated invariant
     * @param steps the steps that lead to it, in order
     */
    public record Violation(String broken, List<Step> steps) {}

    /** One step: the command taken and a description of what it changed. */
    public record Step(String command, List<String> changes) {}
}
