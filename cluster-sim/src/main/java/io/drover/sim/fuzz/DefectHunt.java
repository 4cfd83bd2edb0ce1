package io.drover.sim.fuzz;

import io.drover.sim.shell.Defect;
import io.drover.sim.shell.Defects;
import java.util.Iterator;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.LongStream;

/** Searches for the first history that exposes a removed safeguard. */
public final class DefectHunt {
    private final Fuzz fuzz;
    private final Profile profile;

    /**
     * Prepares the search for a defect.
     *
     * @param nodes the node count, or empty to let each seed choose
     * @param wanted the allowed troubles, or empty for those that expose the defect soonest
     */
    public DefectHunt(Defect defect, OptionalInt nodes, Optional<Profile> wanted) {
        this.profile = wanted.orElseGet(() -> Profile.valueOf(defect.profile().toUpperCase(Locale.ROOT)));
        this.fuzz = Fuzz.forPlantedDefects(nodes, profile, new Defects(Set.of(defect)));
    }

    /**
     * The result of a search.
     *
     * @param found the first history that violates an invariant, if any
     * @param histories how many were run
     */
    public record Outcome(Optional<Fuzz.Outcome> found, long histories) {}

    public Profile profile() {
        return profile;
    }

    public Fuzz fuzz() {
        return fuzz;
    }

    /** Runs the seeds in order until an invariant is violated. */
    public Outcome search(long first, long last) {
        return firstFailure(LongStream.rangeClosed(first, last)
                .mapToObj(seed -> fuzz.run(seed, 0))
                .iterator());
    }

    /** Takes outcomes until one has violated an invariant. */
    public static Outcome firstFailure(Iterator<Fuzz.Outcome> outcomes) {
        long histories = 0;
        while (outcomes.hasNext()) {
            Fuzz.Outcome outcome = outcomes.next();
            histories++;
            if (outcome.failure().isPresent()) {
                return new Outcome(Optional.of(outcome), histories);
            }
        }
        return new Outcome(Optional.empty(), histories);
    }
}
