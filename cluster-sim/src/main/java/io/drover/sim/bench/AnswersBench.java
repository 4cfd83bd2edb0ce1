package io.drover.sim.bench;

import io.drover.proto.v1.VmSpec;
import io.drover.sim.bench.AnswersTrial.Way;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures how long a person waits for an answer, through each interface and at each size. */
@Command(
        name = "answers",
        description = {
            "Times commands, HTTP calls, views of the web UI and cmdlets on three real agents with TLS, simulated"
                    + " hypervisors and a year of history. A node that is not the coordinator is asked.",
            "Prints medians in milliseconds, the slowest first. xHELLO compares the first size with a Java program that"
                    + " only prints, and xFIRST the last size with the first. Bulk changes run once, and so does inspect, on an emulated Windows cluster of that size.",
            "Needs a checkout in which deploy/check-page has run, and pwsh."
        },
        mixinStandardHelpOptions = true)
final class AnswersBench extends Bench {
    private static final int HOSTS = 3;
    private static final int ROLES_OF_NODE = 125;
    private static final Set<Way> TIMES = EnumSet.range(Way.COMMAND, Way.POWERSHELL);

    @Option(
            names = "--vms",
            split = ",",
            defaultValue = "12,200,2000",
            description = "Sizes of the clusters. Default: ${DEFAULT-VALUE}.")
    private List<Integer> sizes = List.of();

    @Option(names = "--runs", defaultValue = "3", description = "Runs of each question. Default: 3.")
    private int runs;

    @Option(names = "--seed", defaultValue = "1", description = "Chooses the VMs. Default: 1.")
    private long seed;

    @Option(
            names = "--only",
            split = ",",
            defaultValue = "COMMAND,BULK,HTTP,WEB_UI,POWERSHELL",
            description = "The interfaces. Default: ${DEFAULT-VALUE}.")
    private Set<Way> ways = Set.of();

    @Option(
            names = "--limit",
            defaultValue = "120",
            description = "Seconds after which a bulk change is ended, and shown as Infinity. Default: 120.")
    private int limit;

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    private record Question(Way way, String text) {}

    private record Column(boolean isBaseline, int vms) {}

    private final Map<Question, Map<Column, Sample>> samples = new LinkedHashMap<>();
    private final Sample hello = new Sample();

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(runs > 0, "--runs", runs, "> 0");
        require(sizes.stream().allMatch(size -> size >= HOSTS && size <= 2_000), "--vms", sizes, "3 to 2000");
        for (int size : sizes) {
            measure(program(), new Column(false, size), Files.createTempDirectory(folder, "cluster"), figures);
            Optional<Path> other = baseline.program();
            if (other.isPresent()) {
                measure(other.get(), new Column(true, size), Files.createTempDirectory(folder, "cluster"), figures);
            }
        }
        print();
    }

    private void measure(Path program, Column column, Path folder, RawFile figures)
            throws IOException, InterruptedException {
        List<VmSpec> vms = GeneratedVms.of(column.vms(), seed);
        try (ScaleCluster cluster = new ScaleCluster(program, folder, HOSTS)) {
            String node = new ScaleTrial(cluster, vms, (what, value, unit) -> {}).fill();
            AnswersTrial trial = new AnswersTrial(cluster, node, vms.get(1).getName(), folder, into(column, figures));
            ProcessBuilder yardstick = Hello.in(folder);
            for (int run = 0; run < runs; run++) {
                hello.add(trial.time(yardstick, 0));
            }
            ask(trial, program);
        }
        if (ways.contains(Way.COMMAND) && !column.isBaseline()) {
            inspect(program, column, Files.createDirectory(folder.resolve("inspected")), figures);
        }
    }

    private AnswersTrial.Figures into(Column column, RawFile figures) {
        return (way, text, value) -> {
            samples.computeIfAbsent(new Question(way, text), _ -> new HashMap<>())
                    .computeIfAbsent(column, _ -> new Sample())
                    .add(value);
            figures.write(figures.line(text)
                    .put("way", way.name())
                    .put("baseline", column.isBaseline())
                    .put("vms", column.vms())
                    .put("value", value));
        };
    }

    /** The first run has Java compile the emulator, and is not counted. */
    private void inspect(Path program, Column column, Path folder, RawFile figures)
            throws IOException, InterruptedException {
        int nodes = Math.max(HOSTS, column.vms() / ROLES_OF_NODE);
        try (InspectedCluster hosts = new InspectedCluster(folder, nodes, column.vms(), 0)) {
            var _ = hosts.inspect(program);
            into(column, figures).add(Way.COMMAND, "inspect", 1000 * hosts.inspect(program));
        }
    }

    private void ask(AnswersTrial trial, Path program) throws IOException, InterruptedException {
        Path deploy = Path.of(System.getProperty(COMMAND_PROPERTY, program().toString()))
                .resolveSibling("..");
        if (ways.contains(Way.HTTP)) {
            trial.calls(runs);
        }
        if (ways.contains(Way.WEB_UI)) {
            trial.views(deploy.resolve("page/answers.js"), runs);
        }
        if (ways.contains(Way.POWERSHELL)) {
            trial.cmdlets(
                    deploy.resolve("windows/check/Measure-Answers.ps1"),
                    program.resolveSibling("../windows/Drover"),
                    runs);
        }
        if (ways.contains(Way.COMMAND)) {
            trial.commands(runs);
        }
        if (ways.contains(Way.BULK)) {
            trial.bulkChanges(Duration.ofSeconds(limit));
        }
        if (ways.contains(Way.COMMAND)) {
            trial.withoutQuorum(runs);
        }
    }

    private void print() {
        List<Column> columns = samples.values().stream()
                .flatMap(row -> row.keySet().stream())
                .distinct()
                .sorted(Comparator.comparing(Column::isBaseline)
                        .thenComparingInt(column -> sizes.indexOf(column.vms())))
                .toList();
        Column first = new Column(false, sizes.get(0));
        Column last = new Column(false, sizes.getLast());
        out().printf(Locale.ROOT, "A Java program that only prints takes %.0f ms.%n", hello.median());
        out().printf(
                        "%-11s%-28s%7s%7s%s%n",
                        "WAY",
                        "QUESTION",
                        "xHELLO",
                        "xFIRST",
                        columns.stream()
                                .map(column -> String.format(
                                        "%11s", column.isBaseline() ? "BASE " + column.vms() : column.vms() + " VMS"))
                                .collect(Collectors.joining()));
        samples.keySet().stream()
                .sorted(Comparator.comparing((Question question) -> !TIMES.contains(question.way()))
                        .thenComparingDouble(question -> -median(question, last)))
                .forEach(question -> out().printf(
                                Locale.ROOT,
                                "%-11s%-28s%7s%7.2f%s%n",
                                question.way(),
                                question.text(),
                                TIMES.contains(question.way())
                                        ? String.format(Locale.ROOT, "%.1f", median(question, first) / hello.median())
                                        : "-",
                                median(question, last) / median(question, first),
                                columns.stream()
                                        .map(column -> String.format(Locale.ROOT, "%11.0f", median(question, column)))
                                        .collect(Collectors.joining())));
    }

    private double median(Question question, Column column) {
        return Optional.ofNullable(samples.get(question))
                .map(row -> row.get(column))
                .map(Sample::median)
                .orElse(Double.NaN);
    }
}
