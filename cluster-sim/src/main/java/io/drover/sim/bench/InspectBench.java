package io.drover.sim.bench;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures {@code drover inspect}. */
@Command(
        name = "inspect",
        description = "Time of 'drover inspect', from the start of its process to its end, for a sound Windows cluster"
                + " with Storage Spaces Direct. It is given one node, and finds the others. The emulated hosts use"
                + " TLS, and share one process. CPU is its own processor time, and HOSTS that of the emulator."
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

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        sizes.forEach(size -> require(SIZE.matcher(size).matches(), "--size", size, "such as 4x25"));
        require(runs > 0, "--runs", runs, "> 0");
        require(warmUp >= 0, "--warm-up", warmUp, ">= 0");
        out().printf(
                        "%5s %6s %9s %9s %9s %9s %6s %9s %5s%n",
                        "NODES", "VMS", "P50", "MAX", "CPU", "HOSTS", "CALLS", "HEAP", "LOAD");
        for (String size : sizes) {
            int nodes = Integer.parseInt(size.substring(0, size.indexOf('x')));
            int vms = nodes * Integer.parseInt(size.substring(size.indexOf('x') + 1));
            Path place = Files.createDirectory(folder.resolve(size));
            try (InspectedCluster emulated = new InspectedCluster(place, nodes, vms, callMillis)) {
                measure(place, emulated, nodes, vms, figures);
            }
        }
    }

    private void measure(Path folder, InspectedCluster emulated, int nodes, int vms, RawFile figures)
            throws IOException, InterruptedException {
        Sample seconds = new Sample();
        Sample own = new Sample();
        Sample ofHosts = new Sample();
        Sample heap = new Sample();
        long calls = 0;
        double load = 0;
        for (int run = -warmUp; run < runs; run++) {
            long before = emulated.calls();
            load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
            double ownBefore = secondsOfEndedChildren();
            Duration hostsBefore = emulated.processorTime();
            double took = emulated.inspect(program());
            double cpu = secondsOfEndedChildren() - ownBefore;
            double hostsCpu = emulated.processorTime().minus(hostsBefore).toMillis() / 1000.0;
            calls = emulated.calls() - before;
            int mebibytes = COLLECTION
                    .matcher(Files.readString(folder.resolve("gc.log")))
                    .results()
                    .mapToInt(left -> Integer.parseInt(left.group(1)))
                    .max()
                    .orElse(0);
            if (run >= 0) {
                seconds.add(took);
                own.add(cpu);
                ofHosts.add(hostsCpu);
                heap.add(mebibytes);
            }
            figures.write(figures.line(run < 0 ? "warm-up" : "inspect")
                    .put("nodes", nodes)
                    .put("vms", vms)
                    .put("seconds", took)
                    .put("cpuSeconds", cpu)
                    .put("hostsCpuSeconds", hostsCpu)
                    .put("calls", calls)
                    .put("heapMiB", mebibytes)
                    .put("load", load));
        }
        out().printf(
                        "%5d %6d %7.1f s %7.1f s %7.1f s %7.1f s %6d %5.0f MiB %5.1f%n",
                        nodes,
                        vms,
                        seconds.median(),
                        seconds.max(),
                        own.median(),
                        ofHosts.median(),
                        calls,
                        heap.max(),
                        load);
        out().flush();
    }

    /** Linux counts a process's ended children in the fields cutime and cstime, in hundredths of a second. */
    private static double secondsOfEndedChildren() throws IOException {
        String[] fields = Files.readString(Path.of("/proc/self/stat"))
                .replaceFirst(".*\\) ", "")
                .split(" ", -1);
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / 100.0;
    }
}
