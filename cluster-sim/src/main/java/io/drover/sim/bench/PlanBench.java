package io.drover.sim.bench;

import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.Solution;
import io.drover.engine.placement.WhatIf;
import io.drover.sim.lab.Waits;
import io.drover.sim.plan.PlanningProblem;
import io.drover.sim.plan.ProblemFiles;
import io.drover.sim.plan.RandomProblems;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the planner in a warm JVM. */
@Command(
        name = "plan",
        description =
                "Median time of the planner: to empty a rack, to make room in a fragmented cluster, and to try the loss of every host.",
        mixinStandardHelpOptions = true)
final class PlanBench extends Bench {

    private static final long WARM_UP = 2_000_000_000L;
    private static final int RUNS = 51;

    @Option(
            names = "--input",
            paramLabel = "DIR",
            description = "A problem as for 'drover-sim plan'; may be repeated. Default: generated ones.")
    private List<Path> inputs = List.of();

    @Override
    void measure(Path folder, RawFile figures) throws IOException {
        Map<String, PlanningProblem> problems = new LinkedHashMap<>();
        inputs.forEach(input -> problems.put(input.toString(), ProblemFiles.read(input, Set.of())));
        if (problems.isEmpty()) {
            Stream.of(64, 256, 1024)
                    .forEach(hosts -> problems.put("rack of " + hosts, RandomProblems.mixed(hosts, 8, 384, 1)));
            problems.put("fragmented 64", RandomProblems.fragmented(64, 1));
        }
        out().printf(
                        "%-20s %9s %6s %8s %5s %7s %14s%n",
                        "PROBLEM", "PLAN ms", "MOVES", "GiB", "LEFT", "SPREAD", "EVERY LOSS ms");
        for (Map.Entry<String, PlanningProblem> each : problems.entrySet()) {
            PlanningProblem problem = each.getValue();
            Affinity affinity = Affinity.of(problem.rules());
            double plan = millis(() -> problem.solve(affinity));
            double losses =
                    millis(() -> new WhatIf(problem.hosts(), affinity, problem::on, Long.MAX_VALUE).worstUpTo(1));
            Solution solution = problem.solve(affinity);
            List<PlanChecker.Move> moves = problem.moves(solution);
            long gibibytes =
                    moves.stream().mapToLong(move -> move.vm().memory()).sum() >> 30;
            double spread = PlanningProblem.spread(solution);
            out().printf(
                            Locale.ROOT,
                            "%-20s %9.3f %6d %8d %5d %7.4f %14.2f%n",
                            each.getKey(),
                            plan,
                            moves.size(),
                            gibibytes,
                            solution.left().size(),
                            spread,
                            losses);
            out().flush();
            figures.write(figures.line(each.getKey())
                    .put("plan_ms", plan)
                    .put("moves", moves.size())
                    .put("gib", gibibytes)
                    .put("left", solution.left().size())
                    .put("spread", spread)
                    .put("losses_ms", losses));
        }
    }

    private static double millis(Supplier<Object> work) {
        Sample sample = new Sample();
        long warm = System.nanoTime() + WARM_UP;
        while (sample.size() < RUNS) {
            long begun = System.nanoTime();
            Objects.requireNonNull(work.get());
            if (begun - warm > 0) {
                sample.add(Waits.millisSince(begun));
            }
        }
        return sample.median();
    }
}
