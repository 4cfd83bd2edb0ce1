package io.drover.sim.bench;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Measures the processor time of an agent and of the processes that it has started, from its creation. Linux only. */
final class AgentMeter {
    /** An idle thread of the probes lives for at least a second, so none is missed. */
    static final Duration SAMPLE_EVERY = Duration.ofMillis(400);

    private static final double PERCENT = 100;

    private final ProcessHandle agent;
    private final List<ProcessHandle> processes;
    private final Map<Path, Long> probeNanos = new HashMap<>();
    private final long began = System.nanoTime();
    private final long probesBefore;
    private final long agentBefore;
    private final long allBefore;

    /**
     * Shares of one core.
     *
     * @param probesPercent of the agent's probes and share checks
     * @param allPercent of the agent, the watchdog process and the ZooKeeper server
     * @param residentBytes of those processes
     */
    record Cost(double probesPercent, double agentPercent, double allPercent, long residentBytes) {}

    AgentMeter(ProcessHandle agent) throws IOException {
        this.agent = agent;
        this.processes = Stream.concat(Stream.of(agent), agent.children()).toList();
        this.probesBefore = sample();
        this.agentBefore = nanosOf(List.of(agent));
        this.allBefore = nanosOf(processes);
    }

    Cost cost() throws IOException {
        double scale = PERCENT / (double) (System.nanoTime() - began);
        long resident = 0;
        for (ProcessHandle process : processes) {
            resident += ProcessMemory.of(process).resident();
        }
        return new Cost(
                scale * (sample() - probesBefore),
                scale * (nanosOf(List.of(agent)) - agentBefore),
                scale * (nanosOf(processes) - allBefore),
                resident);
    }

    private static long nanosOf(List<ProcessHandle> processes) {
        return processes.stream()
                .mapToLong(process ->
                        process.info().totalCpuDuration().orElseThrow().toNanos())
                .sum();
    }

    /** Returns the nanoseconds that the threads of the probes have had, including those that have ended. */
    @CanIgnoreReturnValue
    long sample() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("/proc/" + agent.pid() + "/task"))) {
            all.forEach(thread -> nanosOfProbe(thread).ifPresent(nanos -> probeNanos.put(thread, nanos)));
        }
        return probeNanos.values().stream().mapToLong(Long::longValue).sum();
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
