package io.drover.sim.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The samples of a quantity that must level off. Only the lowest value of each quarter counts, because work in progress
 * raises a sample and a leak raises them all. Not thread-safe.
 */
public final class Growth {
    public static final int QUARTERS = 4;

    private final long tolerance;
    private final List<Long> samples = new ArrayList<>();

    /** Takes by how much the quantity may rise from each quarter to the next, in its own unit. */
    public Growth(long tolerance) {
        this.tolerance = tolerance;
    }

    public void add(long sample) {
        samples.add(sample);
    }

    /** Returns the lowest value of each quarter. Needs four samples. */
    public List<Long> lows() {
        int count = samples.size();
        return Stream.of(0, 1, 2, 3)
                .map(quarter ->
                        Collections.min(samples.subList(quarter * count / QUARTERS, (quarter + 1) * count / QUARTERS)))
                .toList();
    }

    /** The first quarter is for warming up. One later rise is allowed too, as when the node becomes the coordinator. */
    public boolean keepsGrowing() {
        List<Long> lows = lows();
        return lows.get(2) - lows.get(1) > tolerance && lows.get(3) - lows.get(2) > tolerance;
    }
}
