package io.drover.sim.model;

/** Receives a search's progress and decides whether it continues. */
@FunctionalInterface
public interface Progress {
    /**
     * Called after every 65,536 explored states.
     *
     * @param states states found so far
     * @param frontier how many of them are still unexplored
     * @param depth the minimum number of steps to reach those
     * @return whether to continue
     */
    boolean reached(int states, int frontier, int depth);
}
