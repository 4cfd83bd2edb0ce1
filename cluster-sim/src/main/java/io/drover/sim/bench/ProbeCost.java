package io.drover.sim.bench;

import io.drover.proto.v1.VmState;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the processor time of an agent's probes and share checks, by the names of their threads. Linux only. */
final class ProbeCost {
    /** An idle thread of the probes lives for a second, so none is missed. */
    private static final Duration SAMPLE_EVERY = Duration.ofMillis(400);

    private static final double PERCENT = 100;

    private ProbeCost() {}

    /** Watches the only host of a cluster once its VMs run. */
    static void measure(BenchCluster cluster, int vms, Duration time, PrintWriter out, RawFile figures)
            throws IOException {
        try (Client client = cluster.client()) {
            Waits.until(
                    "all VMs run",
                    Duration.ofSeconds(1),
                    Duration.ofMinutes(10),
                    () -> client.status().getVmsList().stream()
                                    .filter(vm -> vm.getState() == VmState.VM_STATE_RUNNING)
                                    .count()
                            == vms);
        }
        ProcessHandle agent = cluster.process("node1");
        Map<Path, Long> threads = new HashMap<>();
        long probesBefore = sample(agent, threads);
        Duration allBefore = agent.info().totalCpuDuration().orElseThrow();
        long began = System.nanoTime();
        while (System.nanoTime() - began < time.toNanos()) {
            Waits.pass(SAMPLE_EVERY);
            long unused = sample(agent, threads);
        }
        double nanos = (double) (System.nanoTime() - began);
        double probes = PERCENT * (sample(agent, threads) - probesBefore) / nanos;
        double all = PERCENT
                * agent.info().totalCpuDuration().orElseThrow().minus(allBefore).toNanos()
                / nanos;
        out.printf("%% of a core with %d VMs: probes %.2f, the whole agent %.2f%n", vms, probes, all);
        figures.write(figures.line("probes")
                .put("vms", vms)
                .put("probes_percent", probes)
                .put("agent_percent", all));
    }

    /** Returns the nanoseconds that all such threads have had, including those that have ended. */
    private static long sample(ProcessHandle agent, Map<Path, Long> threads) throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc/" + agent.pid() + "/task"))) {
            all.forEach(thread -> nanosOfProbe(thread).ifPresent(nanos -> threads.put(thread, nanos)));
        }
        return threads.values().stream().mapToLong(Long::longValue).sum();
    }

    private static Optional<Long> nanosOfProbe(Path thread) {
        try {
            String name = Files.readString(thread.resolve("comm"));
            return name.startsWith("probe") || name.startsWith("drover-check")
                    ? Optional.of(Long.parseLong(
                            Files.readString(thread.resolve("schedstat")).split(" ", -1)[0]))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // It has just ended.
        }
    }
}
