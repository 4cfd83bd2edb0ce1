package io.drover.sim.fuzz;

import io.drover.sim.shell.Defects;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Runs histories generated from seeds. */
public final class Fuzz {
    private final OptionalInt nodes;
    private final Profile profile;
    private final Defects defects;

    /**
     * Creates a fuzzer.
     *
     * @param nodes the node count, or empty to let each seed choose three to nine
     */
    public Fuzz(OptionalInt nodes, Profile profile, Defects defects) {
        this.nodes = nodes;
        this.profile = profile;
        this.defects = defects;
    }

    /**
     * The result of one seed.
     *
     * @param failure a description of the violation, if any
     * @param invariant the violated invariant's name, or empty
     * @param virtualNanos the length of the history
     * @param fingerprint a hash of everything that happened
     * @param journal the latest journal lines
     */
    public record Outcome(
            long seed,
            Optional<String> failure,
            String invariant,
            long virtualNanos,
            long fingerprint,
            List<String> journal) {}

    /** Runs the history of a seed. */
    public Outcome run(long seed, int journalKept) {
        return outcome(seed, HistoryRun.of(HistoryGenerator.of(seed, nodes, profile), seed, defects, journalKept));
    }

    /**
     * Runs a long history with occasional troubles and no defect.
     *
     * @param gap the mean time between troubles
     */
    public static Outcome sparse(long seed, int nodes, int vms, Duration length, Duration gap) {
        History history = HistoryGenerator.sparse(seed, nodes, vms, length.toNanos(), gap.toNanos());
        return outcome(seed, HistoryRun.of(history, seed, Defects.NONE, 0));
    }

    private static Outcome outcome(long seed, HistoryRun.Outcome came) {
        return new Outcome(
                seed, came.failure(), came.invariant(), came.virtualNanos(), came.fingerprint(), came.journal());
    }

    /**
     * Removes parts of a history to find the smallest one that still violates the same invariant.
     *
     * @param trials the maximum number of attempts
     */
    public Shrunk shrink(long seed, int trials) {
        return Shrinker.shrink(HistoryGenerator.of(seed, nodes, profile), seed, defects, trials);
    }

    /**
     * A shrunk history.
     *
     * @param failure the violation
     * @param lines a description of the history
     * @param journal everything that happened
     */
    public record Shrunk(String failure, List<String> lines, List<String> journal) {}

    /** Returns the command that reproduces a seed. */
    public String command(long seed) {
        return "drover-sim fuzz --seeds " + seed + ".." + seed
                + (nodes.isPresent() ? " --nodes " + nodes.getAsInt() : "") + " --profile "
                + profile.name().toLowerCase(java.util.Locale.ROOT);
    }
}
