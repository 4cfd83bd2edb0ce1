package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.hyperv.wsman.Kdc;
import io.drover.platform.supervision.Supervisor;
import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.samba.SambaAssumptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Three emulated Hyper-V hosts as the manual sets them up: a Samba share, Kerberos, TLS, fencing devices, the shipped
 * launcher and default settings. Not thread-safe.
 */
record SoakCluster(HypervCluster cluster, Kdc kdc, Map<String, SwitchedHost> hosts) {
    static final List<String> VMS = IntStream.rangeClosed(1, 6)
            .mapToObj(number -> EmulatedHosts.spec(number).name())
            .toList();

    /** Short, so that each hour has several renewals. */
    private static final Duration TICKETS = Duration.ofMinutes(15);

    /** The guests' counters fill about 20 MiB an hour. */
    private static final long SHARE_MIB = 4096;

    /** Allows for a slow boot, and for health checks that recover only after some time. */
    private static final Duration RECOVERY = Duration.ofMinutes(5);

    static SoakCluster start(Clusters clusters) throws IOException, InterruptedException {
        SambaAssumptions.assumeSamba();
        LabDomain domain = LabDomain.start(clusters, TICKETS);
        HypervCluster cluster = clusters.configureOnSamba(false, SHARE_MIB, domain.environment());
        cluster.install("--tls");
        Map<String, SwitchedHost> hosts = new TreeMap<>();
        for (String node : HypervCluster.NODES) {
            hosts.put(
                    node,
                    clusters.closeLater(
                            new SwitchedHost(cluster, node, clusters.folder().resolve(node))));
        }
        SoakCluster soak = new SoakCluster(cluster, domain.kdc(), hosts);
        soak.startAgents();
        soak.addVms();
        return soak;
    }

    private void startAgents() throws IOException {
        String fencing = hosts.values().stream()
                .map(SwitchedHost::fencingEntry)
                .collect(Collectors.joining("", "fencing:\n  nodes:\n", ""));
        for (String node : HypervCluster.NODES) {

            Files.writeString(
                    cluster.configOf(node), fencing + host(node).rollingUpdateSection(), StandardOpenOption.APPEND);
            cluster.startAgent(node);
        }
        until(() -> cluster.succeeds("status"));
    }

    private void addVms() throws IOException, InterruptedException {
        for (String vm : VMS) {
            cluster.create(vm, firstNodeOf(vm), "");
        }
        for (String vm : VMS) {
            cluster.awaitUnclustered(vm, firstNodeOf(vm));
            cluster.run("vm add " + vm + " --set protection=highly-available --yes");
        }
        awaitHealthy();
    }

    private static String firstNodeOf(String vm) {
        return HypervCluster.NODES.get(VMS.indexOf(vm) % HypervCluster.NODES.size());
    }

    SwitchedHost host(String node) {
        return Objects.requireNonNull(hosts.get(node), node);
    }

    /** Waits until assertions hold. Meanwhile hosts boot, and do what the cluster asks of them. */
    void until(ThrowingRunnable assertions) {
        cluster.until(RECOVERY, () -> {
            for (SwitchedHost host : hosts.values()) {
                host.advance();
            }
            assertions.run();
        });
    }

    /** Waits until all VMs run and could fail over. Faults come so often here that quarantines have to be cleared. */
    void awaitHealthy() {
        until(() -> assertThat(cluster.status()).contains("3 of 3 answer"));
        until(() -> {
            for (JsonNode node : status().path("nodes")) {
                if (node.path("state").asString().equals("Quarantined")) {
                    cluster.succeeds(
                            "node", "clear-quarantine", node.path("name").asString(), "--yes");
                }
                assertThat(node.path("state").asString()).isEqualTo("Up");
                assertWatchdogHasLoaded(node.path("name").asString());
            }
            assertThat(cluster.report("states"))
                    .as("registrations")
                    .hasSameSizeAs(VMS)
                    .allMatch(line -> line.contains(" RUNNING "));
            assertThat(cluster.vms()).allMatch(vm -> vm.path("state").asString().equals("Running"));
            cluster.succeeds("status");
            cluster.succeeds("validate");
        });
    }

    /** On a slow machine, a watchdog process that is still loading its code is too late to renew a lease. */
    private void assertWatchdogHasLoaded(String node) throws IOException {
        String log = Files.readString(cluster.dataFolder(node).resolve("guard").resolve(Supervisor.LOG_NAME));
        // Java prints the variable at each start.
        assertThat(log.substring(log.lastIndexOf("JAVA_TOOL_OPTIONS") + 1)).contains("watches the guests");
    }

    JsonNode status() throws IOException {
        return new ObjectMapper().readTree(cluster.tryRun("status -o json").out());
    }

    /** Returns the VMs that a node's Hyper-V is running. */
    List<String> runningOn(String node) throws IOException, InterruptedException {
        return cluster.report("states").stream()
                .filter(line -> line.startsWith(HypervCluster.hostOf(node) + " RUNNING "))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .sorted()
                .toList();
    }

    /** Waits until the other hosts run all VMs. No host boots meanwhile. */
    void awaitFailoverFrom(String node) {
        cluster.until(() -> assertThat(cluster.report("states"))
                .filteredOn(line -> line.contains(" RUNNING ") && !line.startsWith(HypervCluster.hostOf(node)))
                .hasSameSizeAs(VMS));
    }
}
