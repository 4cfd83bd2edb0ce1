package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.drover.config.ConfigFile;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Emulated Hyper-V hosts that become a secured cluster by {@code cluster create} and {@code node join}. Unlike those of
 * a local cluster, their ZooKeeper servers can leave and be replaced. Not thread-safe.
 */
final class JoinedHosts implements AutoCloseable {
    static final String NAME = "prod";

    /** The name in the commands' credentials. They are no node's own, because an eviction revokes those. */
    static final String ADMINISTRATOR = "journey";

    /** A busy machine does not end it, and the voters change a lease apart. */
    static final Duration LEASE = Duration.ofSeconds(18);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Path home;
    private final Path folder;
    private final HypervCluster cluster;
    private final Set<String> poweredOff = new HashSet<>();

    /** A watchdog process can outlive its agent, and is then nobody's child. */
    private final Map<String, Set<ProcessHandle>> seen = new HashMap<>();

    private Path credentials;

    private JoinedHosts(Path home) throws IOException {
        this.home = home;
        folder = Files.createDirectory(home.resolve(HypervCluster.FOLDER));
        cluster = new HypervCluster(
                home, Map.of("DROVER_CLIENT_CONFIG", home.resolve("client.yaml").toString()));
        credentials = cluster.dataFolder("node1").resolve("tls/admin.pem");
    }

    /** Starts three hosts, which join one after another. */
    static JoinedHosts start(Clusters clusters) throws Exception {
        JoinedHosts hosts = clusters.closeLater(new JoinedHosts(clusters.folder()));
        Process emulator = hosts.startEmulator();
        clusters.closeLater(() -> emulator.destroyForcibly().waitFor());
        hosts.install("node1", "cluster", "create", NAME, "--node", "node1");
        hosts.issueCredentials();
        for (String node : List.of("node2", "node3")) {
            new Procedure(hosts.cluster, "hosts: Add a host")
                    .with("hv5", node)
                    .instead("-Join", token -> hosts.join(node, token))
                    .after("node list", list -> assertThat(list).containsPattern(node + " +Up"))
                    .follow();
        }
        return hosts;
    }

    private Process startEmulator() throws IOException {
        List<String> command =
                new ArrayList<>(List.of(home.resolve("bin/drover-sim").toString()));
        command.addAll(List.of("hyperv-hosts", "--hosts=3", "--vms=0", "--http", "--basic", "--output=json"));
        command.add("--storage=" + folder.resolve("hyperv-hosts"));
        Files.writeString(folder.resolve("hyperv-password"), "drover");
        return JavaProcess.start(new ProcessBuilder(command)
                .redirectOutput(folder.resolve("hyperv-hosts.json").toFile())
                .redirectError(folder.resolve("hyperv-hosts.log").toFile()));
    }

    private void issueCredentials() throws IOException {
        Path file = home.resolve(ADMINISTRATOR + ".pem");
        cluster.succeeds("certs", "issue", ADMINISTRATOR, "--role=administrator", "--out=" + file);
        credentials = file;
        writeClientFile(nodes());
    }

    /** Adds a host that has no data folder, and waits until it is up. */
    void join(String node, String token) throws IOException, InterruptedException {
        if (poweredOff.remove(node)) {
            cluster.control("power-on?host=" + HypervCluster.hostOf(node));
        }
        install(node, "node", "join", token.strip());
    }

    private void install(String node, String... command) throws IOException {
        Path config = cluster.configOf(node);
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--address=127.0.0.1", "--hypervisor=sim", "--no-start"));
        arguments.addAll(List.of("--config=" + config, "--data=" + cluster.dataFolder(node)));
        arguments.add(IntStream.of(TestPorts.of(5))
                .mapToObj(Integer::toString)
                .collect(Collectors.joining(",", "--ports=", "")));
        Command.Result result = Command.run(home, Map.of(), arguments);
        assertThat(result.code()).as(result.all()).isZero();

        String written = Files.readString(config);
        Files.writeString(
                config,
                written.substring(0, written.indexOf("\nhypervisor:"))
                        + """

                hypervisor: %s
                memoryReserve: 64MiB
                # The other checks would judge the machine of the tests. This one also disables the VMs' automatic actions.
                builtInProbes: false
                probes: [{name: settings, type: settings, interval: 5s}]
                initialSettings:
                  lease.duration: %ds
                  lease.pauseBefore: 6s
                  failover.suspectAfter: 8s
                  failover.quarantineAfter: 0
                """.formatted(emulatedHost(node), LEASE.toSeconds()));
        writeClientFile(nodes());
        cluster.startAgent(node);
        cluster.awaitStatus(node + " +Up");
    }

    private ObjectNode emulatedHost(String node) throws IOException {
        cluster.until(() -> assertThat(
                        Files.readString(folder.resolve("hyperv-hosts.json")).stripTrailing())
                .endsWith("\n}"));
        String host = node.replace("node", "hv");
        ObjectNode section = JSON.createObjectNode()
                .put("type", "hyperv")
                .put("address", cluster.addresses().path("hosts").path(host).asString())
                .put("authentication", "basic")
                .put("user", "drover")
                .put("passwordFile", folder.resolve("hyperv-password").toString())
                .put("migrationHost", host + ".drover.test");
        section.set("mounts", cluster.addresses().path("mounts").path(host));
        section.putArray("folders").add("\\\\fs\\vms");
        return section;
    }

    private void writeClientFile(List<String> nodes) throws IOException {
        ObjectNode file = JSON.createObjectNode().put("credentials", credentials.toString());
        for (String node : nodes) {
            file.withArrayProperty("agents")
                    .add(ConfigFile.read(cluster.configOf(node)).grpc().toString());
        }
        Files.writeString(home.resolve("client.yaml"), file.toString());
    }

    HypervCluster cluster() {
        return cluster;
    }

    /** Returns the nodes that are installed, whether or not they run. */
    List<String> nodes() {
        return HypervCluster.NODES.stream()
                .filter(node -> Files.exists(cluster.configOf(node)))
                .toList();
    }

    List<String> nodesBut(String node) {
        return nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    EmbeddedZooKeeper server(String node) {
        return new EmbeddedZooKeeper(cluster, node);
    }

    /** Returns a command's JSON, whatever its exit code. */
    JsonNode json(String command) throws IOException {
        return JSON.readTree(cluster.tryRun(command + " -o json").out());
    }

    /** Migrates a VM to a node, unless it is there. */
    void place(String vm, String node) {
        // A host that has just returned may still be removing its stale registration.
        cluster.until(() -> {
            if (!cluster.field(vm, "node").equals(node)) {
                cluster.run("vm migrate " + vm + " --to " + node + " --wait");
            }
        });
        cluster.awaitRunning(vm, node);
    }

    /** Asks an agent to stop, and waits until it and its ZooKeeper server have. */
    void stopAgent(String node) throws IOException {
        remember(node);
        cluster.agent(node).destroy();
        awaitAgentExit(node);
    }

    void awaitAgentExit(String node) {
        cluster.until(() -> assertThat(cluster.agent(node)).matches(LabNode::hasExited, "has exited"));
    }

    void cutPower(String node) throws IOException, InterruptedException {
        remember(node);
        cluster.crash(node);
        noteOff(node);
    }

    /** See {@link HypervCluster#shutDown}. */
    void shutDown(String node) throws IOException, InterruptedException {
        remember(node);
        cluster.shutDown(node);
        noteOff(node);
    }

    /** Notes that a host has lost its power. */
    void noteOff(String node) {
        poweredOff.add(node);
        kill(seen.getOrDefault(node, Set.of()));
    }

    /** Starts a node's host if it is off, and its agent if that has ended. */
    void start(String node) throws IOException, InterruptedException {
        if (poweredOff.remove(node)) {
            WorkedHosts.forgetBoot(cluster.dataFolder(node));
            cluster.revive(node);
        } else if (LabNode.hasExited(cluster.agent(node))) {
            cluster.startAgent(node);
        }
        remember(node);
    }

    /** Switches an evicted host off, and takes its configuration and its data folder away. */
    void uninstall(String node) throws IOException, InterruptedException {
        if (!poweredOff.contains(node)) {
            cutPower(node);
        }
        Files.delete(cluster.configOf(node));
        Files.move(
                cluster.dataFolder(node),
                Files.createTempDirectory(home, "uninstalled").resolve(node));
        writeClientFile(nodes());
    }

    /** Starts what has ended, resumes paused nodes, and waits until every node is up, votes and runs a server. */
    void makeWhole() throws IOException, InterruptedException {
        for (String node : nodes()) {
            start(node);
        }
        awaitVoters();
        cluster.until(() -> {
            for (String node : nodes()) {
                assertThat(server(node).knownMembers())
                        .as("servers known to " + node)
                        .hasSameSizeAs(nodes());
            }
            for (String node : nodes()) {
                assertThat(server(node).answer(server(node).currentKeys()))
                        .as("the server of " + node)
                        .contains("Mode: ");
            }
        });
    }

    /** Resumes paused nodes, and returns the status once every node is up and votes. */
    @CanIgnoreReturnValue
    JsonNode awaitVoters() throws IOException {
        cluster.until(() -> {
            JsonNode status = json("status");
            for (JsonNode node : status.path("nodes")) {
                if (node.path("state").asString().equals("Paused")) {
                    cluster.run("node resume " + node.path("name").asString() + " --failback none");
                }
            }
            assertThat(status.path("coordinator").asString())
                    .as("the coordinator")
                    .isNotEmpty();
            assertThat(status.path("nodes"))
                    .map(node -> node.path("name").asString() + " "
                            + node.path("state").asString())
                    .isEqualTo(nodes().stream().map(node -> node + " Up").toList());
            JsonNode quorum = status.path("quorum");
            assertThat(quorum.path("alive").asInt()).as(quorum.toString()).isEqualTo(nodes().size());
            assertThat(quorum.path("known").asBoolean()).as(quorum.toString()).isTrue();
        });
        return json("status");
    }

    private void remember(String node) throws IOException {
        seen.computeIfAbsent(node, _ -> new HashSet<>()).addAll(cluster.processes(node));
    }

    private void kill(Set<ProcessHandle> processes) {
        processes.forEach(ProcessHandle::destroyForcibly);
        Waits.until("killed processes exit", Lab.LIMIT, () -> processes.stream().allMatch(LabNode::hasExited));
    }

    @Override
    public void close() {
        cluster.close();
        seen.values().forEach(this::kill);
    }
}
