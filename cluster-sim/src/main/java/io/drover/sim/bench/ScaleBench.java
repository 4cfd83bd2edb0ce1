package io.drover.sim.bench;

import io.drover.cli.output.Format;
import io.drover.engine.coordinator.requests.Request;
import io.drover.model.NodeId;
import io.drover.model.update.DrainPolicy;
import io.drover.sim.shell.LargeCluster;
import io.drover.sim.shell.SimCluster;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

/** Measures the cost of decisions in a large cluster. Hosts are simulated; agents and coordinator are real. */
@Command(
        name = "scale",
        description =
                "Processor time of a round of the coordinator in clusters of growing size, with simulated hosts: while 1 %% of the"
                        + " VMs crash and start again each second, at rest, and during a drain. Also the time until a request"
                        + " is accepted, the memory that records and reports take, and the writes to ZooKeeper.",
        mixinStandardHelpOptions = true)
final class ScaleBench extends Bench {
    private static final long SECOND = 1_000_000_000L;

    /** By then all nodes have joined and reported. */
    private static final int SETTLED = 20;

    private static final Request.Context ADMIN = new Request.Context("bench", "", false, "");
    private static final Request.Context DRY = new Request.Context("bench", "", true, "");

    @Option(
            names = "--size",
            paramLabel = "HOSTSxVMS",
            split = ",",
            defaultValue = "10x40,64x40,64x125,200x40,1000x40",
            description = "Hosts, and VMs on each. Default: ${DEFAULT-VALUE}.")
    private List<String> sizes = List.of();

    @Option(
            names = "--seconds",
            defaultValue = "20",
            description = "Simulated length of each part; with --real, length of the rest. Default: 20.")
    private int seconds;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "table",
            converter = Format.Converter.class,
            description = "table, json or yaml.")
    private Format output = Format.TABLE;

    @Option(
            names = "--real",
            description =
                    "Run real agents with gRPC, TLS, ZooKeeper and a year of history instead: a cold start, a drain, the"
                            + " coordinator's death, and queries. Needs --size with 5 to 128 hosts.")
    private boolean isReal;

    private record Size(int hosts, int vms) {}

    /** One cluster, and the duration of each coordinator round in milliseconds. */
    private static final class Run {
        private final Size size;
        private final SimCluster cluster;
        private final List<NodeId> hosts;
        private Sample rounds = new Sample();
        private long writes;
        private long began = cpu();
        private boolean hasDecided;

        Run(Size size) {
            this.size = size;
            this.hosts = IntStream.rangeClosed(1, size.hosts)
                    .mapToObj(LargeCluster::host)
                    .toList();
            this.cluster =
                    new LargeCluster().hosts(size.hosts, size.vms, size.vms).start(1);
            cluster.leaps(false);

            cluster.onDecision(() -> hasDecided = true);
            cluster.world().ensemble().writes().observe((writer, epoch, changed) -> writes++);
            cluster.world().kernel().afterEach(this::stepDone);
        }

        /**
         * Counts a step in which the coordinator decided as one round. It includes building the view of the records.
         */
        private void stepDone() {
            long now = cpu();
            if (hasDecided) {
                rounds.add((now - began) / 1e6);
            }
            hasDecided = false;
            began = cpu();
        }

        /** Advances time and returns the round durations. */
        Sample pass(int seconds, IntConsumer eachSecond) {
            rounds = new Sample();
            writes = 0;
            long from = cluster.world().kernel().now();
            for (int second = 0; second < seconds; second++) {
                eachSecond.accept(second);
                began = cpu();
                cluster.runUntil(from + (second + 1) * SECOND);
            }
            return rounds;
        }

        /** Crashes a different 1% of the VMs each second. */
        void crashSome(int second) {
            int all = size.hosts * size.vms;
            for (int number = second % 100; number < all; number += 100) {
                NodeId host = hosts.get(number / size.vms);
                cluster.machine(host).hypervisor().crash(LargeCluster.vm(host, number % size.vms + 1));
            }
        }

        /** Returns the coordinator's response time in milliseconds, excluding writes to the store. */
        double accept(Request request) {
            long begun = cpu();
            cluster.console().submit(request, why -> {});
            return (cpu() - begun) / 1e6;
        }
    }

    @Override
    void measure(Path folder, RawFile figures) throws IOException, InterruptedException {
        require(seconds > 0 && seconds <= 100, "--seconds", seconds, "1 to 100");
        List<Size> wanted = sizes.stream().map(this::size).toList();
        if (isReal) {
            require(
                    wanted.stream().allMatch(size -> size.hosts >= ScaleCluster.VOTERS && size.hosts <= 128),
                    "--size",
                    String.join(",", sizes),
                    "5 to 128 hosts with --real");
            require(output == Format.TABLE, "--output", output, "table with --real; use --raw for JSON");
            for (Size size : wanted) {
                measureReal(size, Files.createTempDirectory(folder, "cluster"), figures);
            }
        } else {
            measureSimulated(wanted, figures);
        }
    }

    private void measureReal(Size size, Path folder, RawFile figures) throws IOException, InterruptedException {
        out().printf("%d nodes, %d VMs%n", size.hosts, size.hosts * size.vms);
        try (ScaleCluster cluster = new ScaleCluster(program(), folder, size.hosts)) {
            new ScaleTrial(cluster, GeneratedVms.of(size.hosts * size.vms, 1), (what, value, unit) -> {
                        figures.write(figures.line(what)
                                .put("nodes", size.hosts)
                                .put("vms", size.hosts * size.vms)
                                .put("value", value)
                                .put("unit", unit));
                        out().println(String.format(
                                        Locale.ROOT,
                                        unit.equals("s") ? "  %-58s %7.2f %s" : "  %-58s %7.0f %s",
                                        what,
                                        value,
                                        unit)
                                .stripTrailing());
                    })
                    .run(Duration.ofSeconds(seconds));
        }
    }

    private void measureSimulated(List<Size> wanted, RawFile figures) throws IOException {
        if (output == Format.TABLE) {
            out().printf(
                            "%5s %6s %13s %13s %13s %13s %13s %9s %8s %9s%n",
                            "HOSTS",
                            "VMS",
                            "CHANGES P50",
                            "CHANGES P99",
                            "REST P99",
                            "DRAIN P50",
                            "DRAIN P99",
                            "ACCEPT",
                            "MEMORY",
                            "WRITES/s");
        }
        List<Map<String, Object>> rows = new ArrayList<>();
        for (Size size : wanted) {
            Map<String, Object> row = row(new Run(size));
            rows.add(row);
            ObjectNode line = figures.line("size");
            row.forEach((name, figure) -> line.putPOJO(name, figure));
            figures.write(line);
            if (output == Format.TABLE) {
                out().printf(
                                Locale.ROOT,
                                "%5d %6d %10.2f ms %10.2f ms %10.2f ms %10.2f ms %10.2f ms %6.1f ms %5.0f MB %9.1f%n",
                                row.values().toArray());
                out().flush();
            }
        }
        if (output != Format.TABLE) {
            out().println(output.text(rows));
        }
    }

    private Size size(String text) {
        String[] parts = text.split("x", -1);
        try {
            Size size = new Size(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
            if (parts.length == 2 && size.hosts >= 3 && size.hosts <= 2000 && size.vms >= 1 && size.vms <= 1024) {
                return size;
            }
        } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
            // Reported below.
        }
        require(false, "--size", text, "hosts and VMs on each, such as 64x40: 3 to 2000, 1 to 1024");
        throw new AssertionError("refused above");
    }

    private Map<String, Object> row(Run run) throws IOException {
        Sample _ = run.pass(SETTLED, second -> {});
        Sample rest = run.pass(seconds, second -> {});
        Sample changes = run.pass(seconds, run::crashSome);
        double writes = (double) run.writes / seconds;
        Sample accepting = new Sample();
        run.pass(
                Math.min(10, run.hosts.size()), second -> accepting.add(run.accept(drain(DRY, run.hosts.get(second)))));
        run.accept(drain(ADMIN, run.hosts.getLast()));
        Sample draining = run.pass(seconds, second -> {});
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("nodes", run.size.hosts);
        row.put("vms", run.size.hosts * run.size.vms);
        row.put("roundP50Ms", changes.median());
        row.put("roundP99Ms", changes.percentile(0.99));
        row.put("restP99Ms", rest.percentile(0.99));
        row.put("drainP50Ms", draining.median());
        row.put("drainP99Ms", draining.percentile(0.99));
        row.put("acceptMs", accepting.median());
        row.put("heapMb", KnownMemory.megabytes(run.cluster));
        row.put("writesPerSecond", writes);
        return row;
    }

    /** Counts only this thread, because simulated hosts create much garbage that a coordinator would not. */
    private static long cpu() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private static Request.Drain drain(Request.Context context, NodeId host) {
        return new Request.Drain(context, host, Optional.empty(), Optional.empty(), DrainPolicy.DEFAULT);
    }
}
