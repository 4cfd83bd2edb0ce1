package io.drover.sim.bench;

import io.drover.platform.messages.Times;
import io.drover.proto.v1.FailbackMode;
import io.drover.proto.v1.GetStatusResponse;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.proto.v1.VmState;
import io.drover.proto.v1.VmStatus;
import io.drover.sim.lab.TestCluster;
import io.drover.sim.lab.Waits;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Measures the failover of a host with very many guests, and the cluster's responsiveness meanwhile. The guests are
 * simulated, because real ones would only measure the machine that starts them.
 */
final class LargeHost {
    private static final long MEMORY = 1L << 20;
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final TestCluster cluster;
    private final int vms;

    /**
     * Requires an empty three-host cluster that uses simulated guests.
     *
     * @param vms the number of guests on the host that dies
     */
    LargeHost(TestCluster cluster, int vms) {
        this.cluster = cluster;
        this.vms = vms;
    }

    /**
     * The measurements.
     *
     * @param proof from the crash until the host is proved dead
     * @param lastGiven from the proof until the last guest is reassigned
     * @param firstRuns from the crash until the first guest runs again
     * @param lastRuns from the crash until the last guest does
     * @param status the latency of each status query in milliseconds, from the crash until the last guest runs
     */
    record Figures(Duration proof, Duration lastGiven, Duration firstRuns, Duration lastRuns, Sample status) {}

    /** Puts the guests on a non-coordinator host, kills its processes and waits until all guests run again. */
    Figures crash() throws IOException {
        String coordinator;
        try (Client any = Client.of(cluster)) {
            coordinator = any.status().getCoordinator();
        }
        String dies = coordinator.equals("node1") ? "node2" : "node1";
        try (Client client = new Client(cluster.address(coordinator))) {
            for (int i = 1; i <= vms; i++) {
                add(client, "vm" + i, dies);
            }
            Waits.until("all guests run on " + dies, PAUSE, LIMIT, () -> runs(client.status(), dies::equals) == vms);
            Instant at = Instant.now();
            cluster.crash(dies);
            return watch(client, dies, at);
        }
    }

    private static void add(Client client, String name, String node) {
        VmSpec spec = VmSpec.newBuilder()
                .setName(name)
                .setMemory(MEMORY)
                .setCpus(1)
                .setPriority(VmPriority.VM_PRIORITY_MEDIUM)
                .setLiveMigratable(true)
                .setFailback(FailbackMode.FAILBACK_MODE_NONE)
                .setMaxRestarts(1)
                .setMaxRelocates(1)
                .build();
        client.add(spec, node);
    }

    private Figures watch(Client client, String dead, Instant at) {
        Sample status = new Sample();
        Instant given = at;
        Instant first = Instant.MAX;
        Instant end = at.plus(LIMIT);
        while (Instant.now().isBefore(end)) {
            long begun = System.nanoTime();
            GetStatusResponse now = client.status();
            status.add(Waits.millisSince(begun));
            if (given.equals(at) && on(now, node -> !node.isEmpty() && !node.equals(dead)) == vms) {
                given = Times.fromProto(now.getAt());
            }
            long running = runs(now, node -> !node.equals(dead));
            if (running > 0 && first.equals(Instant.MAX)) {
                first = Times.fromProto(now.getAt());
            }
            if (running == vms) {
                Instant proof = provedAt(now, dead);
                return new Figures(
                        Duration.between(at, proof),
                        Duration.between(proof, given),
                        Duration.between(at, first),
                        Duration.between(at, Times.fromProto(now.getAt())),
                        status);
            }
            Waits.pass(PAUSE);
        }
        throw new IllegalStateException("not all guests of " + dead + " run again after " + LIMIT);
    }

    /** Returns when the host was proved dead. */
    static Instant provedAt(GetStatusResponse status, String dead) {
        return status.getNodesList().stream()
                .filter(node -> node.getName().equals(dead) && node.getState() == NodeState.NODE_STATE_DOWN)
                .map(node -> Times.fromProto(node.getSince()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(dead + " is not proved dead, and its guests run elsewhere"));
    }

    private static long on(GetStatusResponse status, Predicate<String> node) {
        return status.getVmsList().stream().map(VmStatus::getNode).filter(node).count();
    }

    private static long runs(GetStatusResponse status, Predicate<String> node) {
        return status.getVmsList().stream()
                .filter(vm -> vm.getState() == VmState.VM_STATE_RUNNING && node.test(vm.getNode()))
                .count();
    }

    /** Crashes a large host in a new cluster for each run, and prints the results. */
    static void measure(Path program, Path folder, int runs, int vms, PrintWriter out, RawFile figures)
            throws IOException, InterruptedException {
        out.printf("%d simulated guests on the host that dies%n", vms);
        out.printf(
                "%-6s %10s %14s %12s %12s %14s %14s%n",
                "RUN", "PROVED s", "ALL GIVEN s", "FIRST s", "LAST s", "STATUS P50 ms", "STATUS MAX ms");
        for (int run = 0; run < runs; run++) {
            Figures found;
            try (TestCluster cluster =
                    Bench.startCluster(program, Files.createDirectories(folder.resolve("run" + run)), 3, "sim", 0)) {
                found = new LargeHost(cluster, vms).crash();
            }
            out.printf(
                    "%-6d %10.2f %14.2f %12.2f %12.2f %14.0f %14.0f%n",
                    run + 1,
                    found.proof().toMillis() / 1e3,
                    found.lastGiven().toMillis() / 1e3,
                    found.firstRuns().toMillis() / 1e3,
                    found.lastRuns().toMillis() / 1e3,
                    found.status().median(),
                    found.status().max());
            out.flush();
            figures.write(figures.line("large-host")
                    .put("run", run)
                    .put("vms", vms)
                    .put("proof_ms", found.proof().toMillis())
                    .put("all_given_after_proof_ms", found.lastGiven().toMillis())
                    .put("first_ms", found.firstRuns().toMillis())
                    .put("last_ms", found.lastRuns().toMillis())
                    .put("status_p50_ms", found.status().median())
                    .put("status_max_ms", found.status().max()));
        }
    }
}
