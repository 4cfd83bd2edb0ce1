package io.drover.sim;

import io.drover.cli.output.Format;
import io.drover.sim.checks.Excuse;
import io.drover.sim.checks.Tally;
import io.drover.sim.fuzz.Fuzz;
import io.drover.sim.fuzz.Profile;
import io.drover.sim.scenario.Scenario;
import io.drover.sim.scenario.ScenarioWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover-sim fuzz}. */
@Command(
        name = "fuzz",
        description =
                "Runs random histories in virtual time and looks for broken promises. Exit code 0: none; 1: one was"
                        + " broken; 2: wrong usage.",
        mixinStandardHelpOptions = true)
public final class FuzzCommand implements Callable<Integer> {
    private static final double NANOS_PER_HOUR = 3.6e12;
    private static final int JOURNAL = 2_000;
    private static final int SHOWN = 60;
    private static final int TRIALS = 150;
    private static final int MOST_FAILURES = 10;

    @Option(names = "--seeds", paramLabel = "A..B", description = "From A to B, both included; default 1..100.")
    private String seeds = "1..100";

    @Option(names = "--nodes", paramLabel = "N", description = "How many nodes, 1 to 50; default: 3 to 9, by seed.")
    private @Nullable Integer nodes;

    @Option(
            names = "--profile",
            paramLabel = "P",
            description =
                    "Which faults may occur: swarm (all but outsider and plans), crashes, partitions, freezes,"
                            + " zookeeper, hosts, releases, fencing, leases, voters, disks, moves, handovers, belonging,"
                            + " lengths, minority, versions, replacements, storage, harm, outsider, identities, memory,"
                            + " plans, witness, shares, files, updates, power, silence, health, replicas, planned-failovers,"
                            + " windows; all:"
                            + " swarm for every fifth seed, and the others in turn; default swarm. Each seed enables a random subset.")
    private @Nullable String profile;

    @Option(names = "--minutes", paramLabel = "M", description = "Run from A for this many minutes, ignoring B.")
    private @Nullable Integer minutes;

    @Option(
            names = "--threads",
            paramLabel = "N",
            description = "How many histories to play at a time, 1 to 256; default: one for each processor, up to 16.")
    private int threads = Math.min(16, Runtime.getRuntime().availableProcessors());

    @Option(names = "--no-shrink", description = "Do not look for a smaller history that fails.")
    private boolean noShrink;

    @Option(
            names = "--save",
            paramLabel = "DIR",
            description = "Write each history that fails to this folder as a scenario.")
    private @Nullable Path folder;

    @Option(
            names = "--fingerprints",
            paramLabel = "FILE",
            description = "Write each seed and the fingerprint of its history to this file. A change that keeps the"
                    + " behavior keeps the file.")
    private @Nullable Path fingerprints;

    @Option(names = "--journal", description = "Print what happened in histories that fail.")
    private boolean isJournal;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            converter = Format.Converter.class,
            description = "table, json or yaml.")
    private Format output = Format.TABLE;

    @CommandLine.Spec
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private CommandLine.Model.CommandSpec spec;

    /** Called by picocli. */
    public FuzzCommand() {}

    private record Range(long first, long last) {}

    @Override
    public Integer call() throws IOException {
        Range range = range();
        Optional<Profile> chosen = Optional.ofNullable(profile)
                .filter(name -> !name.equals("all"))
                .map(name -> constant("--profile", name, Profile.values()));
        if (nodes != null && (nodes < 1 || nodes > 50)) {
            throw usage("--nodes: " + nodes + " (expected: 1 to 50)");
        }
        if (minutes != null && minutes < 1) {
            throw usage("--minutes: " + minutes + " (expected: at least 1)");
        }
        if (threads < 1 || threads > 256) {
            throw usage("--threads: " + threads + " (expected: 1 to 256)");
        }
        OptionalInt count = nodes == null ? OptionalInt.empty() : OptionalInt.of(nodes);
        return search(seed -> new Fuzz(count, chosen.orElseGet(() -> profileOf(seed))), range);
    }

    private Profile profileOf(long seed) {
        return profile == null ? Profile.SWARM : Profile.inTurn(seed);
    }

    private Range range() {
        String[] ends = seeds.split("\\.\\.", -1);
        try {
            long first = Long.parseLong(ends[0]);
            long last = ends.length == 1 ? first : Long.parseLong(ends[1]);
            if (ends.length <= 2 && first >= 0 && last >= first) {
                return new Range(first, last);
            }
        } catch (NumberFormatException e) {
            throw new CommandLine.ParameterException(
                    spec.commandLine(), "--seeds: '" + seeds + "' (expected: 1..100)", e);
        }
        throw usage("--seeds: '" + seeds + "' (expected: from a number to one that is not smaller, such as 1..100)");
    }

    private CommandLine.ParameterException usage(String text) {
        return new CommandLine.ParameterException(spec.commandLine(), text);
    }

    private <E extends Enum<E>> E constant(String option, String text, E[] constants) {
        List<String> words = new ArrayList<>();
        for (E constant : constants) {
            String word = word(constant);
            if (word.equals(text.toLowerCase(Locale.ROOT))) {
                return constant;
            }
            words.add(word);
        }
        throw usage(option + ": '" + text + "' (expected: one of " + String.join(", ", words) + ")");
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private PrintWriter out() {
        return spec.commandLine().getOut();
    }

    private int search(LongFunction<Fuzz> fuzzers, Range range) throws IOException {
        long begun = System.nanoTime();
        long deadline = minutes == null ? Long.MAX_VALUE : minutes * 60_000_000_000L;
        long last = minutes == null ? range.last : Long.MAX_VALUE;
        long virtual = 0;
        long done = 0;
        Tally tally = new Tally();
        List<Fuzz.Outcome> failures = new ArrayList<>();
        try (Writer list = fingerprints == null ? Writer.nullWriter() : Files.newBufferedWriter(fingerprints);
                var outcomes =
                        new ParallelSeeds<>(seed -> fuzzers.apply(seed).run(seed, 0), range.first, last, threads)) {
            while (outcomes.hasNext() && System.nanoTime() - begun < deadline && failures.size() < MOST_FAILURES) {
                Fuzz.Outcome outcome = outcomes.next();
                list.append(outcome.seed() + " " + Long.toHexString(outcome.fingerprint()) + "\n")
                        .flush();
                virtual += outcome.virtualNanos();
                tally.add(outcome.tally());
                done++;
                if (outcome.failure().isPresent()) {
                    failures.add(outcome);
                    tell(fuzzers.apply(outcome.seed()), outcome);
                }
            }
        }
        double seconds = (System.nanoTime() - begun) / 1e9;
        double hours = virtual / NANOS_PER_HOUR;
        if (output == Format.TABLE) {
            print(tally);
            out().printf(
                            Locale.ROOT,
                            "%d histories, %.1f simulated cluster-hours in %.1f s (%.2f a second), %d broken%n",
                            done,
                            hours,
                            seconds,
                            hours / seconds,
                            failures.size());
        } else {
            out().println(output.text(tree(fuzzers, done, hours, seconds, failures, tally)));
        }
        out().flush();
        return failures.isEmpty() ? 0 : 1;
    }

    private void print(Tally tally) {
        out().printf(Locale.ROOT, "%9s  %s%n", "JUDGED", "CHECK");
        tally.byCheck().forEach((check, count) -> out().printf(Locale.ROOT, "%9d  %s%n", count, check));
        out().printf(Locale.ROOT, "%9s  %s%n", "APPLIED", "EXCUSE");
        for (Excuse excuse : Excuse.values()) {
            out().printf(Locale.ROOT, "%9d  %s: %s%n", tally.of(excuse), word(excuse), excuse.meaning());
        }
    }

    /** Returns a failing seed's history, as small as it gets, and saves it if that was asked for. */
    private Scenario smallest(Fuzz fuzz, long seed, String name) throws IOException {
        Scenario history = noShrink ? fuzz.history(seed) : fuzz.shrink(seed, TRIALS);
        if (folder != null) {
            Files.write(Files.createDirectories(folder).resolve(name + ".yaml"), ScenarioWriter.lines(history));
        }
        return history;
    }

    private void tell(Fuzz fuzz, Fuzz.Outcome outcome) throws IOException {
        String name = "seed-" + outcome.seed();
        if (output != Format.TABLE) {
            if (folder != null) {
                smallest(fuzz, outcome.seed(), name);
            }
            return;
        }
        out().println("seed " + outcome.seed() + ": " + outcome.failure().orElse(""));
        out().println("  repeat: " + fuzz.command(outcome.seed()));
        if (isJournal) {
            fuzz.run(outcome.seed(), JOURNAL).journal().forEach(line -> out().println("  " + line));
        }
        Scenario shrunk = smallest(fuzz, outcome.seed(), name);
        if (!noShrink) {
            Fuzz.Outcome smallest = Fuzz.play(shrunk, SHOWN);
            out().println("  the smallest history found: " + smallest.failure().orElse(""));
            out().println("  as a scenario for 'drover-sim run':");
            ScenarioWriter.lines(shrunk).forEach(line -> out().println("    " + line));
            out().println("  the end of it:");
            smallest.journal().forEach(line -> out().println("    " + line));
        }
        out().flush();
    }

    private static Map<String, Object> tree(
            LongFunction<Fuzz> fuzzers,
            long done,
            double hours,
            double seconds,
            List<Fuzz.Outcome> failures,
            Tally tally) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("histories", done);
        tree.put("clusterHours", hours);
        tree.put("seconds", seconds);
        tree.put("clusterHoursPerSecond", hours / seconds);
        tree.put(
                "broken",
                failures.stream()
                        .map(failure -> failure(fuzzers.apply(failure.seed()), failure))
                        .toList());
        tree.put("judged", tally.byCheck());
        Map<String, Long> excused = new LinkedHashMap<>();
        Stream.of(Excuse.values()).forEach(excuse -> excused.put(word(excuse), tally.of(excuse)));
        tree.put("excused", excused);
        return tree;
    }

    private static Map<String, Object> failure(Fuzz fuzz, Fuzz.Outcome outcome) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put("seed", outcome.seed());
        tree.put("invariant", outcome.invariant());
        tree.put("text", outcome.failure().orElse(""));
        tree.put("repeat", fuzz.command(outcome.seed()));
        return tree;
    }
}
