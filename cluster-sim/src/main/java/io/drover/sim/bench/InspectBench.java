package io.drover.sim.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures {@code drover inspect}. */
@Command(
        name = "inspect",
        description = "Time of 'drover inspect', from the start of its process to its end, for a sound Windows cluster"
                + " with Storage Spaces Direct. It is given one node, and finds the others. The emulated hosts use"
                + " TLS, and share one process. CPU is its own processor time, and HOSTS that of the emulator."
                + " PROVIDER is the time that the emulator counts for each node's provider of root/MSCluster; no answer waits for it."
                + " HEAP is the most that was left after a garbage collection, of the"
                + " launcher's 256 MiB. LOAD is the machine's load average before the last run.",
        mixinStandardHelpOptions = true)
final class InspectBench extends Bench {
    private static final Pattern COLLECTION = Pattern.compile("->(\\d+)M\\(");
    private static final Pattern SIZE = Pattern.compile("[1-9]\\d?x[1-9]\\d{0,2}");

    @Option(
            names = "--size",
            split = ",",
            defaultValue = "4x25,16x125",
            paramLabel = "NODESxROLES",
            description = "Nodes, and roles on each. Default: ${DEFAULT-VALUE}.")
    private List<String> sizes = List.of();

    @Option(names = "--call-ms", defaultValue = "50", description = "What a host needs for each call. Default: 50.")
    private int callMillis;

    @Option(names = "--runs", defaultValue = "3", description = "Runs. Default: 3.")
    private int runs;

    @Option(
            names = "--warm-up",
            defaultValue = "1",
            description = "Runs that are not counted, while Java compiles the emulator. Default: 1.")
    private int warmUp;

    @Mixin
    private BaselineOption baseline = new BaselineOption();

    /** The figures of one run of the command. */
    private record Run(
            double seconds,
            double cpuSeconds,
            double hostsCpuSeconds,
            long calls,
            double providerSeconds,
            int heapMib,
            double load) {}

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        sizes.forEach(size -> require(SIZE.matcher(size).matches(), "--size", size, "such as 4x25"));
        require(runs > 0, "--runs", runs, "> 0");
        require(warmUp >= 0, "--warm-up", warmUp, ">= 0");
        Map<String, Path> builds = new LinkedHashMap<>(Map.of("this", program()));
        baseline.program().ifPresent(other -> builds.put("baseline", other));
        out().printf(
                        "%5s %6s  %-8s %9s %9s %9s %9s %6s %9s %9s %5s%n",
                        "NODES", "VMS", "BUILD", "P50", "MAX", "CPU", "HOSTS", "CALLS", "PROVIDER", "HEAP", "LOAD");
        for (String size : sizes) {
            int nodes = Integer.parseInt(size.substring(0, size.indexOf('x')));
            int vms = nodes * Integer.parseInt(size.substring(size.indexOf('x') + 1));
            Path place = Files.createDirectory(folder.resolve(size));
            Map<String, List<Run>> counted = new LinkedHashMap<>();
            try (InspectedCluster emulated = new InspectedCluster(place, nodes, vms, callMillis)) {
                // The builds take turns, so that the machine's state affects them alike.
                for (int number = -warmUp; number < runs; number++) {
                    for (Map.Entry<String, Path> build : builds.entrySet()) {
                        Run run = run(place, emulated, build.getValue());
                        figures.write(figures.line(number < 0 ? "warm-up" : "inspect")
                                .put("build", build.getKey())
                                .put("nodes", nodes)
                                .put("vms", vms)
                                .put("seconds", run.seconds())
                                .put("cpuSeconds", run.cpuSeconds())
                                .put("hostsCpuSeconds", run.hostsCpuSeconds())
                                .put("calls", run.calls())
                                .put("providerSeconds", run.providerSeconds())
                                .put("heapMiB", run.heapMib())
                                .put("load", run.load()));
                        if (number >= 0) {
                            counted.computeIfAbsent(build.getKey(), _ -> new ArrayList<>())
                                    .add(run);
                        }
                    }
                }
            }
            counted.forEach((build, all) -> print(nodes, vms, build, all));
        }
    }

    private static Run run(Path folder, InspectedCluster emulated, Path program)
            throws IOException, InterruptedException {
        long callsBefore = emulated.calls();
        double providerBefore = emulated.providerSeconds();
        double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
        double ownBefore = secondsOfEndedChildren();
        Duration hostsBefore = emulated.processorTime();
        double seconds = emulated.inspect(program);
        return new Run(
                seconds,
                secondsOfEndedChildren() - ownBefore,
                emulated.processorTime().minus(hostsBefore).toMillis() / 1000.0,
                emulated.calls() - callsBefore,
                emulated.providerSeconds() - providerBefore,
                COLLECTION
                        .matcher(Files.readString(folder.resolve("gc.log")))
                        .results()
                        .mapToInt(left -> Integer.parseInt(left.group(1)))
                        .max()
                        .orElse(0),
                load);
    }

    private void print(int nodes, int vms, String build, List<Run> all) {
        out().printf(
                        "%5d %6d  %-8s %7.1f s %7.1f s %7.1f s %7.1f s %6d %7.1f s %5.0f MiB %5.1f%n",
                        nodes,
                        vms,
                        build,
                        sample(all, Run::seconds).median(),
                        sample(all, Run::seconds).max(),
                        sample(all, Run::cpuSeconds).median(),
                        sample(all, Run::hostsCpuSeconds).median(),
                        all.getLast().calls(),
                        all.getLast().providerSeconds() / nodes,
                        sample(all, Run::heapMib).max(),
                        all.getLast().load());
        out().flush();
    }

    private static Sample sample(List<Run> all, ToDoubleFunction<Run> figure) {
        Sample sample = new Sample();
        all.stream().mapToDouble(figure).forEach(sample::add);
        return sample;
    }

    /** Linux counts a process's ended children in the fields cutime and cstime, in hundredths of a second. */
    private static double secondsOfEndedChildren() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ", -1);
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0;
    }
}
