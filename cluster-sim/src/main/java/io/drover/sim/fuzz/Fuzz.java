package io.drover.sim.fuzz;

import io.drover.sim.checks.Tally;
import io.drover.sim.checks.Violation;
import io.drover.sim.scenario.Play;
import io.drover.sim.scenario.Scenario;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs histories generated from seeds. */
public final class Fuzz {
    /** How many stack frames of an exception are reported. */
    private static final int FRAMES = 4;

    private final OptionalInt nodes;
    private final Profile profile;
    private final double newClusters;

    /**
     * Creates a fuzzer. Half of its histories begin as a new Hyper-V cluster does, and the others vary the settings.
     *
     * @param nodes the node count, or empty to let each seed choose three to nine
     */
    public Fuzz(OptionalInt nodes, Profile profile) {
        this(nodes, profile, 0.5);
    }

    private Fuzz(OptionalInt nodes, Profile profile, double newClusters) {
        this.nodes = nodes;
        this.profile = profile;
        this.newClusters = newClusters;
    }

    /** Creates a fuzzer that varies the settings of all histories. Short leases expire more often, so a planted mistake shows sooner. */
    public static Fuzz forPlantedMistakes(OptionalInt nodes, Profile profile) {
        return new Fuzz(nodes, profile, 0);
    }

    /**
     * The result of one seed.
     *
     * @param failure a description of the violation, if any
     * @param invariant the violated invariant's name, or empty
     * @param virtualNanos the length of the history
     * @param fingerprint a hash of everything that happened
     * @param journal the latest journal lines
     * @param tally what was judged and excused
     */
    public record Outcome(
            long seed,
            Optional<String> failure,
            String invariant,
            long virtualNanos,
            long fingerprint,
            List<String> journal,
            Tally tally) {}

    /** Runs the history of a seed. */
    public Outcome run(long seed, int journalKept) {
        return play(history(seed), journalKept);
    }

    /** Returns the history of a seed. */
    public Scenario history(long seed) {
        return HistoryGenerator.of(seed, nodes, profile, newClusters);
    }

    /**
     * Runs a long history with occasional troubles.
     *
     * @param gap the mean time between troubles
     */
    public static Outcome sparse(long seed, int nodes, int vms, Duration length, Duration gap) {
        return play(HistoryGenerator.sparse(seed, nodes, vms, length.toNanos(), gap.toNanos()), 0);
    }

    /** Plays a history. An exception is reported like any other violation. */
    public static Outcome play(Scenario history, int journalKept) {
        Play play = new Play(history, journalKept);
        Optional<Violation> first;
        try {
            first = play.run().stream().findFirst();
        } catch (RuntimeException e) {
            String where = Stream.of(e.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.drover."))
                    .limit(FRAMES)
                    .map(StackTraceElement::toString)
                    .collect(Collectors.joining(", "));
            first = Optional.of(new Violation("no exception", play.now(), e + " in " + where));
        }
        return new Outcome(
                history.seed(),
                first.map(Violation::toString),
                first.map(Violation::invariant).orElse(""),
                play.now(),
                play.journal().fingerprint(),
                play.journal().lines(),
                play.tally());
    }

    /**
     * Removes parts of a seed's history to find the smallest one that still violates the same invariant.
     *
     * @param trials the maximum number of attempts
     */
    public Scenario shrink(long seed, int trials) {
        return Shrinker.shrink(history(seed), trials);
    }

    /** Returns the command that reproduces a seed. */
    public String command(long seed) {
        return "drover-sim fuzz --seeds " + seed + ".." + seed
                + (nodes.isPresent() ? " --nodes " + nodes.getAsInt() : "") + " --profile "
                + profile.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
