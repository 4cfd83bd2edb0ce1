package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.sim.hyperv.EmulatedHosts;
import io.drover.sim.hyperv.storage.GuestTicks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Two emulated Hyper-V hosts with local disks and no witness, which replicate their VMs to each other. As in an installed
 * cluster, they use TLS, and each has a vote and a ZooKeeper server. They speak Japanese, so that no step can depend on
 * Hyper-V's words.
 */
final class ReplicaPair {
    static final List<String> NODES = List.of("node1", "node2");

    /** The VMs of node1. Each starts after the one before it, which the order of their names would get wrong. */
    static final List<String> CHAIN = List.of("dc", "sql", "app");

    /** The only VM of node2. */
    static final String PRINT = "print";

    static final List<String> VMS =
            Stream.concat(CHAIN.stream(), Stream.of(PRINT)).toList();

    /** The time for a host's turn in a rolling update, or for a forced quorum, on a busy machine. */
    static final Duration TURN = Duration.ofMinutes(4);

    static final String REHEARSAL = "host test-failover node1 node2 --planned-failover";

    private static final ObjectMapper JSON = new ObjectMapper();

    final HypervCluster cluster;
    final Inbox inbox;

    /** Has a line for each update command and reboot command that an agent has run. */
    final Path commandLog;

    ReplicaPair(Clusters clusters) throws Exception {
        commandLog = Files.createFile(clusters.folder().resolve("commands"));
        String log = " $DROVER_NODE >>'" + commandLog + "'";
        cluster = clusters.hyperv(
                0,
                Duration.ofSeconds(30),
                "--nodes",
                "2",
                "--tls",
                "--start-timeout=3m",
                "--locale=ja-JP",
                "--set=failover.quarantineAfter=0",
                "--update-command=echo update" + log + "; exit 194",
                "--reboot-command=echo reboot" + log);
        cluster.control("host?replica-server=kerberos&host=hv1");
        cluster.control("host?replica-server=kerberos&host=hv2");
        for (String vm : VMS) {
            createReplicated(vm, homeOf(vm));
        }
        VMS.forEach(vm -> cluster.awaitUnclustered(vm, homeOf(vm)));
        cluster.run("vm add --all");
        for (int i = 1; i < CHAIN.size(); i++) {
            cluster.run("vm set " + CHAIN.get(i) + " startAfter=" + CHAIN.get(i - 1));
        }
        inbox = clusters.closeLater(new Inbox(cluster));
        inbox.subscribe(clusters.folder());
    }

    static String homeOf(String vm) {
        return vm.equals(PRINT) ? "node2" : "node1";
    }

    static String otherThan(String node) {
        return node.equals("node1") ? "node2" : "node1";
    }

    /** Makes a running VM on a host's own disks, with a replica on the other host. */
    void createReplicated(String vm, String node) throws Exception {
        String other = HypervCluster.hostOf(otherThan(node));
        cluster.create(vm, node, "&folder=D:\\vms\\" + vm);
        cluster.control("vm/copy?as=replica&seconds=10&to=" + other + "&vm=" + vm);
        cluster.control("vm/replication?do=connect&host=" + other + "&vm=" + vm);
    }

    /** Brings back what an earlier step has left off or paused, and each VM to its own host. */
    void mend() throws Exception {
        for (String node : NODES) {
            if (isOff(node)) {
                cluster.revive(node);
            }
        }
        cluster.awaitStatus("2 of 2 answer");
        if (!cluster.status().contains("2: 2 Up")) {
            // Each is refused if there is nothing to undo.
            var _ = cluster.tryRun("rolling-update cancel --yes");
            cluster.until(() -> {
                NODES.forEach(node -> cluster.tryRun("node resume " + node + " --failback none"));
                assertThat(cluster.status()).contains("2: 2 Up");
            });
        }
        for (String vm : VMS) {
            cluster.until(TURN, () -> {
                if (!cluster.field(vm, "node").equals(homeOf(vm))) {
                    cluster.run("vm migrate " + vm + " --to " + homeOf(vm) + " --wait --yes");
                }
            });
        }
        awaitReplicating(VMS, ReplicaPair::homeOf);
    }

    private boolean isOff(String node) throws IOException {
        try {
            return LabNode.hasExited(cluster.agent(node));
        } catch (IllegalStateException ended) {
            return true;
        }
    }

    /** Waits until there is no problem, and each VM could fail over. */
    void awaitProtected() {
        cluster.awaitStatus("(?s)Healthy.*protection +" + VMS.size() + " recoverable from replicas\n");
    }

    /** Waits until each VM runs on a node, and replicates to the other. */
    void awaitReplicating(List<String> vms, UnaryOperator<String> nodeOf) throws Exception {
        cluster.until(TURN, () -> {
            JsonNode counters = counters();
            for (String vm : vms) {
                String host = HypervCluster.hostOf(nodeOf.apply(vm));
                assertThat(counters.path(vm)).as(vm).hasSize(2).allSatisfy(copy -> {
                    boolean isPrimary = copy.path("host").asString().equals(host);
                    assertThat(copy.path("replication").asString()).isEqualTo(isPrimary ? "1/3" : "2/3");
                    assertThat(copy.path("state").asString()).isEqualTo(isPrimary ? "RUNNING" : "OFF");
                });
            }
        });
    }

    /** Asserts that no guest has run twice at once, and that no write was destroyed. */
    void assertNoHarm() throws Exception {
        assertThat(cluster.report("truth")).noneMatch(line -> line.startsWith("LOST") || line.startsWith("DOUBLE"));
    }

    /** Asserts that the VMs of {@link #CHAIN} run on a node, and were started in their order. */
    void assertStartedInOrderOn(String node) throws Exception {
        assertThat(cluster.report("states").stream()
                        .filter(line -> line.startsWith(HypervCluster.hostOf(node) + " RUNNING "))
                        .map(line -> line.split(" ", -1))
                        .sorted(Comparator.comparing(words -> Instant.parse(words[2])))
                        .map(words -> words[3])
                        .filter(CHAIN::contains))
                .containsExactlyElementsOf(CHAIN);
    }

    /** Returns how often each of these running guests has booted again, by its own account. */
    Map<String, Long> restarts(List<String> vms) {
        // A guest that has just booted has not written yet.
        Instant now = Instant.now();
        cluster.until(() -> {
            GuestTicks truth = cluster.truth();
            assertThat(vms)
                    .allMatch(vm -> truth.lastAt(idOf(vm)).filter(now::isBefore).isPresent());
        });
        GuestTicks truth = cluster.truth();
        return vms.stream().collect(Collectors.toMap(vm -> vm, vm -> truth.restarts(idOf(vm))));
    }

    /** Asserts how often guests have booted since {@link #restarts} was called. */
    void assertRestartsSince(Map<String, Long> before, long count) {
        assertThat(restarts(List.copyOf(before.keySet())))
                .allSatisfy((vm, now) ->
                        assertThat(now - before.get(vm)).as("restarts of " + vm).isEqualTo(count));
    }

    static String idOf(String vm) {
        return EmulatedHosts.spec(vm).id();
    }

    /** Returns each VM's copies, with their state and the last write on their disks. */
    JsonNode counters() throws Exception {
        return JSON.readTree(cluster.report("counters").getFirst());
    }

    static JsonNode copyOn(String host, String vm, JsonNode counters) {
        return counters.path(vm).findParents("host").stream()
                .filter(copy -> copy.path("host").asString().equals(host))
                .findFirst()
                .orElseThrow();
    }

    /** Returns what a command prints as JSON, whatever its exit code. */
    JsonNode json(String line) throws IOException {
        return JSON.readTree(cluster.tryRun(line + " -o json").out());
    }

    /** Returns all that a command prints, without the line breaks that fit it to a terminal. */
    String says(String line) {
        return cluster.tryRun(line).all().replaceAll("\\s+", " ");
    }
}
