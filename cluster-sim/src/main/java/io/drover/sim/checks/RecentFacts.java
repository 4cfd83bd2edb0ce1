package io.drover.sim.checks;

import io.drover.sim.kernel.Kernel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Remembers for a while what was true, because the cluster decides on reports that have aged. */
final class RecentFacts<T> {
    /** The age that an observation, its report and the resulting order may have together, in nanoseconds. */
    private static final long NEWS = 30_000_000_000L;

    private final Kernel kernel;
    private final long memory;
    private final Map<T, Long> trueAt = new HashMap<>();
    private final Set<T> current = new HashSet<>();

    RecentFacts(Kernel kernel) {
        this(kernel, NEWS);
    }

    /** Remembers each fact for so many nanoseconds. */
    RecentFacts(Kernel kernel, long memory) {
        this.memory = memory;
        this.kernel = kernel;
    }

    /** A fact counts as true until it is observed to be false, because idle time is skipped. */
    void observe(T subject, boolean isTrue) {
        if (isTrue) {
            current.add(subject);
        } else if (current.remove(subject)) {
            trueAt.put(subject, kernel.now());
        }
    }

    /** Notes something that is true at this moment only. */
    void note(T subject) {
        trueAt.put(subject, kernel.now());
    }

    boolean wasTrue(T subject) {
        return wasTrue(subject, kernel.now());
    }

    /** Returns whether a decision that was made at this time, in nanoseconds, could rest on the fact. */
    boolean wasTrue(T subject, long decidedAt) {
        return current.contains(subject) || trueAt.getOrDefault(subject, Long.MIN_VALUE) > decidedAt - memory;
    }
}
