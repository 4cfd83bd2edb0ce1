package io.drover.sim.plan;

import io.drover.cli.output.Format;
import io.drover.engine.placement.Affinity;
import io.drover.engine.placement.Choice;
import io.drover.engine.placement.Demand;
import io.drover.engine.placement.Placement;
import io.drover.engine.placement.PlanChecker;
import io.drover.engine.placement.Solution;
import io.drover.model.text.ByteCount;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code drover-sim plan}. */
@Command(
        name = "plan",
        description = "Plans the evacuation of hosts, as the coordinator would. Exits with 1 if a VM finds no host.",
        mixinStandardHelpOptions = true)
public final class PlanCommand implements Callable<Integer> {

    @Option(
            names = "--input",
            required = true,
            paramLabel = "DIR",
            description = "The folder with nodes.tsv and vms.tsv.")
    private Path input = Path.of("");

    @Option(
            names = "--evacuate",
            split = ",",
            paramLabel = "NODE",
            description = "The nodes to empty. Default: those marked in nodes.tsv.")
    private List<String> evacuated = List.of();

    @Option(
            names = "--out",
            paramLabel = "PLAN",
            description = "Write the moves to this file, one to a line: VM, tab, target.")
    private @Nullable Path out;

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
    public PlanCommand() {}

    @Override
    public Integer call() throws IOException {
        PlanningProblem problem;
        try {
            problem = ProblemFiles.read(input, Set.copyOf(evacuated));
        } catch (IllegalArgumentException e) {
            spec.commandLine().getErr().println("drover-sim: " + e.getMessage());
            return 2;
        }
        Affinity affinity = Affinity.of(problem.rules());
        Solution solution = problem.solve(affinity);
        List<PlanChecker.Move> moves = problem.moves(solution);
        String lines = moves.stream()
                .map(move -> move.vm().id() + "\t" + move.target() + "\n")
                .collect(Collectors.joining());
        if (out != null) {
            write(out, lines);
        }
        Map<String, String> left = new TreeMap<>();
        for (Demand demand : solution.left()) {
            Choice choice = Placement.choose(demand.group(), solution.hosts(), affinity, Set.of(), Optional.empty());
            left.put(
                    demand.first().id().value(),
                    choice instanceof Choice.Nowhere nowhere ? nowhere.text() : "the planner gave up");
        }
        PrintWriter printer = spec.commandLine().getOut();
        if (output == Format.TABLE) {
            printer.print(out == null ? lines : "");
            left.forEach((vm, why) -> printer.println("# " + vm + " is left: " + why));
            printer.printf(
                    Locale.ROOT,
                    "# %d moves of %s, %d of them to make room; %d VMs left; spread of memory %.4f%n",
                    moves.size(),
                    ByteCount.text(bytes(moves)),
                    solution.shifts().size(),
                    left.size(),
                    PlanningProblem.spread(solution));
        } else {
            printer.println(output.text(tree(solution, moves, left)));
        }
        printer.flush();
        return left.isEmpty() ? 0 : 1;
    }

    private static void write(Path file, String text) throws IOException {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new IOException(
                    "--out: " + file + " cannot be written (" + e.getClass().getSimpleName() + ")", e);
        }
    }

    private static long bytes(List<PlanChecker.Move> moves) {
        return moves.stream().mapToLong(move -> move.vm().memory()).sum();
    }

    private static Map<String, Object> tree(Solution solution, List<PlanChecker.Move> moves, Map<String, String> left) {
        Map<String, Object> tree = new LinkedHashMap<>();
        tree.put(
                "moves",
                moves.stream()
                        .map(move -> new TreeMap<>(Map.of(
                                "vm",
                                move.vm().id().value(),
                                "source",
                                move.source().value(),
                                "target",
                                move.target().value())))
                        .toList());
        tree.put("extraMoves", solution.shifts().size());
        tree.put("bytes", bytes(moves));
        tree.put("unplaced", left);
        tree.put("spread", PlanningProblem.spread(solution));
        return tree;
    }
}
