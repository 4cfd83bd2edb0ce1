package io.drover.sim.bench;

import io.drover.proto.v1.LeaseState;
import io.drover.proto.v1.NodeState;
import io.drover.proto.v1.VmPriority;
import io.drover.proto.v1.VmSpec;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.host.VmTemplate;
import io.drover.sim.lab.EmulatorControl;
import io.drover.sim.lab.TestCluster;
import io.drover.sim.lab.Waits;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.LongSupplier;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/**
 * Measures agents whose VMs run undisturbed. The builds run side by side, so that the machine's state affects them alike.
 *
 * @param builds the drover commands, by their names in the output
 * @param time the length of the warm-up, and of the measurement
 */
record IdleCost(
        Map<String, Path> builds,
        String hypervisor,
        int hosts,
        boolean hasTls,
        Duration time,
        PrintWriter out,
        RawFile figures) {
    private static final Duration LOOK = Duration.ofSeconds(2);
    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final long MEMORY = 512L << 20;

    /**
     * One agent.
     *
     * @param start its processor time until all VMs ran
     * @param requests counts what its emulated host has been asked; always 0 with another hypervisor
     */
    private record Row(String build, String role, ProcessHandle agent, Duration start, LongSupplier requests) {}

    /** Measures new clusters for each number of VMs on a host. */
    void measure(Path folder, List<Integer> sizes) throws IOException, InterruptedException {
        out.printf(
                "%% of a core over %d s; ALL adds the watchdog process and the ZooKeeper server%n", time.toSeconds());
        out.printf("REQUESTS go to the host's WinRM; START is the agent's processor time until all VMs were added%n");
        out.printf(
                "%5s  %-9s %-12s %7s %7s %7s %8s %11s %8s%n",
                "VMS", "BUILD", "ROLE", "PROBES", "AGENT", "ALL", "ALL MiB", "REQUESTS/s", "START s");
        for (int vms : sizes) {
            List<Row> rows = startAll(folder, vms);
            Waits.pass(time);
            watch(rows, vms);
            BenchProcesses.endAll(folder);
        }
    }

    /** Starts the builds together, because an older agent has more of its code compiled. */
    private List<Row> startAll(Path folder, int vms) throws IOException, InterruptedException {
        List<Callable<List<Row>>> starts = new ArrayList<>();
        builds.forEach((build, program) ->
                starts.add(() -> rowsOf(build, up(program, Files.createTempDirectory(folder, ""), vms), vms)));
        ExecutorService starters = Executors.newCachedThreadPool();
        try {
            List<Row> rows = new ArrayList<>();
            for (Future<List<Row>> started : starters.invokeAll(starts)) {
                rows.addAll(started.get());
            }
            return rows;
        } catch (ExecutionException e) {
            throw new IOException("a cluster did not start: " + e.getCause(), e);
        } finally {
            starters.shutdownNow();
        }
    }

    private List<Row> rowsOf(String build, TestCluster cluster, int vms) throws IOException {
        String coordinator = awaitVms(cluster, vms);
        List<Row> rows = new ArrayList<>();
        for (int host = 1; host <= hosts; host++) {
            String node = "node" + host;
            ProcessHandle agent = cluster.agent(node);
            rows.add(new Row(
                    build,
                    node.equals(coordinator) ? "coordinator" : "member",
                    agent,
                    agent.info().totalCpuDuration().orElseThrow(),
                    requestsTo(cluster, "HV" + host)));
        }
        return rows;
    }

    private LongSupplier requestsTo(TestCluster cluster, String host) throws IOException {
        if (!hypervisor.equals("hyperv-emulated")) {
            return () -> 0;
        }
        EmulatorControl control = cluster.emulator();
        return () -> control.ask("GET", "calls")
                .lines()
                .filter(line -> line.startsWith(host + " "))
                .mapToLong(line -> Long.parseLong(line.substring(host.length() + 1)))
                .sum();
    }

    private TestCluster up(Path program, Path folder, int vms) throws IOException, InterruptedException {
        int total = hosts * vms;
        if (!hypervisor.equals("hyperv-emulated")) {
            return Bench.startCluster(program, folder, hosts, hypervisor, total, "--tls=" + hasTls);
        }

        TestCluster cluster = Bench.startCluster(
                program,
                folder,
                hosts,
                hypervisor,
                0,
                Map.of("DROVER_SIM_EXPECTED_VMS", Integer.toString(total)),
                "--tls=" + hasTls);
        useDefaultProbes(cluster);
        addRunningVms(cluster, total);
        return cluster;
    }

    /** A local cluster checks Hyper-V's settings sixty times as often as an installed one. */
    private void useDefaultProbes(TestCluster cluster) throws IOException {
        YAMLMapper yaml = new YAMLMapper();
        for (int host = 1; host <= hosts; host++) {
            File config = cluster.config("node" + host).toFile();
            yaml.writeValue(config, yaml.readValue(config, ObjectNode.class).without("probes"));
            cluster.restart("node" + host);
        }
        try (Client client = Client.of(cluster)) {
            Waits.until("all nodes have joined again", LOOK, LIMIT, () -> haveRejoined(client));
        }
    }

    private boolean haveRejoined(Client client) {
        try {
            return client.status().getNodesList().stream()
                            .filter(node -> node.getIncarnation() > 1 && node.getState() == NodeState.NODE_STATE_UP)
                            .filter(node ->
                                    node.getLease() == LeaseState.LEASE_STATE_HELD && node.getClosedForCount() == 0)
                            .count()
                    == hosts;
        } catch (StatusRuntimeException e) {
            return false; // The agent is still starting.
        }
    }

    /** That takes a fraction of the time to start them. */
    private void addRunningVms(TestCluster cluster, int total) throws IOException {
        EmulatorControl control = cluster.emulator();
        for (int i = 0; i < total; i++) {
            control.ask(
                    "POST",
                    "vm/create?recovers=false&vm=" + EmulatedHosts.spec(i).name() + "&mib=" + (MEMORY >> 20)
                            + "&host=hv" + (i % hosts + 1));
        }

        try (Client client = Client.of(cluster)) {
            ManyCalls.addVms(client, hosts, total, number -> describe(EmulatedHosts.spec(number)));
        }
    }

    /** With its configuration file named, a VM is added without a survey of the host. */
    private static VmSpec describe(VmTemplate vm) {
        return HypervBenchCluster.spec(vm, MEMORY, VmPriority.VM_PRIORITY_MEDIUM).toBuilder()
                .setDefinition(vm.folder() + "\\Virtual Machines\\" + vm.id() + ".vmcx")
                .build();
    }

    /** Waits until all VMs run, and returns the coordinator. */
    private String awaitVms(TestCluster cluster, int vms) throws IOException {
        try (Client client = Client.of(cluster)) {
            Waits.until("all VMs run", LOOK, LIMIT, () -> Client.runningVms(client.status()) == (long) hosts * vms);
            return client.status().getCoordinator();
        }
    }

    private void watch(List<Row> rows, int vms) throws IOException {
        List<AgentMeter> meters = new ArrayList<>();
        for (Row row : rows) {
            meters.add(new AgentMeter(row.agent()));
        }
        long[] requests =
                rows.stream().mapToLong(row -> row.requests().getAsLong()).toArray();
        long began = System.nanoTime();
        while (System.nanoTime() - began < time.toNanos()) {
            Waits.pass(AgentMeter.SAMPLE_EVERY);
            for (AgentMeter meter : meters) {
                meter.sample();
            }
        }
        for (int i = 0; i < rows.size(); i++) {
            double perSecond = (rows.get(i).requests().getAsLong() - requests[i]) * 1e9 / (System.nanoTime() - began);
            print(rows.get(i), vms, meters.get(i).cost(), perSecond);
        }
    }

    private void print(Row row, int vms, AgentMeter.Cost cost, double requests) throws IOException {
        long mebibytes = cost.residentBytes() >> 20;
        out.printf(
                "%5d  %-9s %-12s %7.2f %7.2f %7.2f %8d %11.2f %8.1f%n",
                vms,
                row.build(),
                row.role(),
                cost.probesPercent(),
                cost.agentPercent(),
                cost.allPercent(),
                mebibytes,
                requests,
                row.start().toMillis() / 1e3);
        out.flush();
        figures.write(figures.line("probes")
                .put("vms", vms)
                .put("hosts", hosts)
                .put("build", row.build())
                .put("role", row.role())
                .put("probes_percent", cost.probesPercent())
                .put("agent_percent", cost.agentPercent())
                .put("all_percent", cost.allPercent())
                .put("all_resident_mib", mebibytes)
                .put("requests_per_s", requests)
                .put("start_cpu_ms", row.start().toMillis()));
    }
}
