package io.drover.sim.mistakes;

import java.util.List;

/**
 * The simulator of a {@link PlantedBuild}. A history is the text of a scenario file, because only the JDK's types are the
 * same on both sides.
 */
public interface Histories {
    /** Plays a history, and returns the expectations and invariants that it breaks. */
    List<String> play(String history);

    /** Returns the same history with other random choices. */
    String withSeed(String history, long seed);

    /** Returns a random history. */
    String generated(String profile, long seed);

    /** Returns the smallest part of a history that this many trials find to break the same invariant. */
    String shrunk(String history, int trials);
}
