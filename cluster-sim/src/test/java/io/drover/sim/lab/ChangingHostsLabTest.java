package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ConfigFile;
import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.tls.AccessRole;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.zookeeper.ServerList;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Closed clusters whose hosts come and go, by the commands that people type. */
@WithClusters
@Isolated("up to six nodes with short leases need both processors")
class ChangingHostsLabTest {
    private final List<LabNode> nodes = new ArrayList<>();

    private Clusters clusters;
    private Path root;

    /** The node on whose host the commands are typed. */
    private int asked = 1;

    @BeforeEach
    void prepare(Clusters clusters) {
        this.clusters = clusters;
        root = clusters.folder();
    }

    @Test
    @Tag("release")
    void nodeInReserveTakesOverAndTheReplacedFounderReturnsHarmlessly() throws IOException {
        grow(5, "5s");
        add("5s", "node", "join", admin("node", "token", "node6"));
        awaitStatus("node6 +Up");
        assertThat(node(6).zookeeper()).isEmpty();
        asked = 6;

        node(1).crash();
        awaitMembers(2, 3, 4, 5, 6);

        node(1).startAgent();
        awaitStatus("node1 +Up");
        await().atMost(Lab.LIMIT).until(() -> node(1).zookeeper().isEmpty());
        awaitMembers(2, 3, 4, 5, 6);

        node(2).crash();
        awaitMembers(1, 3, 4, 5, 6);
    }

    @Test
    @Tag("release")
    void fiveHostsEndOneAfterAnotherAndReturnInAnotherOrder() throws IOException {
        grow(5, "5s");
        asked = 5;
        node(1).crash();
        awaitStatus("node1 +Down");
        node(2).crash();
        awaitMembers(3, 4, 5);
        awaitStatus("3 of 3 answer");
        node(3).crash();
        awaitStatus("node3 +Down");
        node(4).stopAgent();
        awaitMembers(5);
        admin("vm", "add", "late", "--memory", "32MiB", "--state", "off");

        // These three were a majority when the first of them last ran.
        Stream.of(2, 1, 3, 4).map(this::node).forEach(LabNode::startAgent);

        asked = 1;
        awaitMembers(1, 2, 3, 4, 5);
        awaitStatus("late");
    }

    @Test
    void fiveHostsCrashDownToOneThatIsForcedToGoOn() throws IOException {
        grow(5, "15m");
        asked = 5;
        admin("vm", "add", "vm1", "--memory", "32MiB", "--node", "node3");
        awaitStatus("vm1 +Running +node3");
        assertThat(run("quorum", "force", "--yes", "--reason", "too early").all())
                .contains("exit code 3", "a majority of the voters answers");
        for (int crashed : List.of(1, 2)) {
            node(crashed).crash();
            awaitStatus("node" + crashed + " +Down");
        }
        awaitStatus("3 of 3 answer");

        // The voters have shrunk, so only ZooKeeper loses its majority.
        node(3).crash();
        force();
        awaitStatus("quorum is forced.*vm1 +Running +node[45]");
        awaitMembers(4, 5);

        node(4).crash();
        force();
        awaitStatus("quorum is forced.*vm1 +Running +node5");
        assertThat(admin("events", "--limit", "200"))
                .contains("is forced to continue without", "the quorum was forced by");

        Stream.of(2, 1, 3, 4).map(this::node).forEach(LabNode::startAgent);
        asked = 1;
        awaitMembers(1, 2, 3, 4, 5);
        awaitStatus("Healthy.*5 of 5 answer.*vm1 +Running +node5");
    }

    private void force() {
        // ZooKeeper serves for a moment after the crash. A dry run that begins then waits for a coordinator.
        await().atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(
                                run(forcing("--dry-run", "--timeout=10s")).all())
                        .contains("exit code 0", "ZooKeeper to continue without"));
        assertThat(run(forcing()).all()).contains("exit code 2", "needs confirmation");
        admin(forcing("--yes", "--timeout=2m"));
    }

    private static String[] forcing(String... options) {
        return Stream.concat(Stream.of("quorum", "force", "--reason", "pulled the plug"), Stream.of(options))
                .toArray(String[]::new);
    }

    @Test
    void deadHostIsReplacedAndTheOthersLeaveForGood() throws IOException {
        grow(3, "15m");
        asked = 2;
        node(1).crash();
        awaitStatus("node1 +Down");
        admin("node", "replace", "node1", "--with", "node4", "--dry-run");
        assertThat(run("node", "replace", "node9").err()).contains("there is no node 'node9'");
        awaitMembers(1, 2, 3);

        admin("node", "replace", "node1", "--with", "node4");
        add("15m", "node", "join", admin("node", "replace", "node1", "--with", "node4"));
        awaitMembers(2, 3, 4);
        asked = 4;
        admin("vm", "add", "vm1", "--memory", "32MiB", "--node", "node2");
        awaitStatus("3 of 3 answer.*vm1 +Running");

        assertThat(leave(2, "--dry-run").err()).contains("drain node2", "nothing was changed");
        Command interrupted = Command.start(
                root,
                Map.of(),
                List.of(
                        "node",
                        "leave",
                        "--for-good",
                        "--config",
                        node(2).config().toString()));
        try {
            await().atMost(Lab.LIMIT).until(() -> Files.exists(root.resolve("node2/leaving")));
        } finally {
            interrupted.close();
        }
        await().atMost(Lab.LIMIT).until(() -> !node(2).agentRuns());
        for (int leaving : List.of(2, 2, 3)) {
            assertThat(leave(leaving, "--limit=1m").all()).contains("exit code 0", "was evicted; uninstall");
        }

        awaitMembers(4);
        awaitStatus("1 of 1 answer.*vm1 +Running +node4");
        assertThat(leave(4, "--yes").err()).contains("no other host");
        assertThat(admin("certs", "list").lines().filter(line -> line.matches(".*node[123].*")))
                .hasSize(6)
                .allSatisfy(line -> assertThat(line).endsWith("yes"));
        node(2).startAgent();
        assertThat(node(2).agent().onExit().join().exitValue()).isEqualTo(3);
    }

    @Test
    @Tag("release")
    void revokedNodeLosesItsLeaseAndItsServerWithinAMinute() throws IOException {
        grow(3, "15m");
        EmbeddedServer own =
                ConfigFile.read(node(3).config()).zookeeper().embedded().orElseThrow();
        SSLContext agent = TlsKeys.ofNode(new TlsFolder(root.resolve("node1/tls")), InstantSource.system())
                .context(AccessRole.AGENT);
        Callable<String> mode = () -> ClosedClusterLabTest.answer(
                agent.getSocketFactory(), own.address().clientPort());
        await().atMost(Lab.LIMIT).until(mode, answer -> answer.contains("Mode: "));

        admin("certs", "revoke", "node3", "--force");

        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    assertThat(mode.call()).contains("not currently serving");
                    assertThat(run("status").out()).containsPattern("node3 +Down");
                });
    }

    @Test
    @Tag("release")
    void hungServerOfALivingNodeIsShownUntilItServesAgain() throws IOException {
        grow(3, "15m");
        ProcessHandle server = node(3).zookeeper().orElseThrow();

        Signals.send("STOP", List.of(server));
        awaitStatus("node3.*its ZooKeeper server is not serving requests");

        Signals.send("CONT", List.of(server));
        await().atMost(Lab.LIMIT)
                .untilAsserted(() ->
                        assertThat(admin("status")).contains("Healthy").doesNotContain("is not serving requests"));
    }

    @Test
    @Tag("release")
    void voterTakesABackupByItselfThatRestoresARemovedVm() throws IOException {
        grow(1, "15m");
        admin("vm", "add", "vm1", "--memory", "32MiB", "--state", "off");
        File backups = root.resolve("node1/backups").toFile();
        File[] taken = await().atMost(Duration.ofMinutes(3))
                .until(
                        () -> backups.listFiles((folder, name) -> name.endsWith(".backup")),
                        found -> found != null && found.length > 0);

        admin("vm", "remove", "vm1", "--yes");
        admin("restore", taken[0].toString(), "--yes");

        awaitStatus("vm1 +Off");
    }

    @Test
    @Tag("release")
    void ensembleFormsAndChangesAgainAfterAllItsDataIsLost() throws IOException {
        grow(3, "15m");
        for (LabNode node : nodes) {
            node.crash();
            Files.move(root.resolve(node.name() + "/zookeeper"), root.resolve(node.name() + ".lost"));
        }
        nodes.forEach(LabNode::startAgent);
        awaitStatus("safe mode");

        add("15m", "node", "join", admin("node", "token", "node4"));

        awaitMembers(1, 2, 3, 4);
    }

    private Command.Result leave(int number, String option) {
        return run(
                "node", "leave", "--for-good", "--config", node(number).config().toString(), option);
    }

    private void grow(int size, String replaceAfter) throws IOException {
        synchronized (Clusters.STARTING) {
            add(replaceAfter, "cluster", "create", "prod", "--node", "node1");
            awaitStatus("Healthy");
            // The lease cannot be shortened until the first voter is on record.
            await().atMost(Lab.LIMIT)
                    .untilAsserted(() -> admin("config", "set", "lease.duration=6s", "failover.suspectAfter=6s"));
            while (nodes.size() < size) {
                add(replaceAfter, "node", "join", admin("node", "token", "node" + (nodes.size() + 1)));
                awaitStatus("node" + nodes.size() + " +Up");
            }
            awaitMembers(IntStream.rangeClosed(1, size).toArray());
            awaitStatus(size + " of " + size + " answer");
        }
    }

    private void add(String replaceAfter, String... command) throws IOException {
        int[] ports = TestPorts.of(5);
        LabNode node = clusters.node(LabSite.LOOPBACK, nodes.size() + 1, ports[0], ports[1]);
        nodes.add(node);
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of(
                "--address=127.0.0.1",
                "--hypervisor=sim",
                "--no-start",
                "--config=" + node.config(),
                "--data=" + root.resolve(node.name())));
        arguments.add(IntStream.of(ports).mapToObj(Integer::toString).collect(Collectors.joining(",", "--ports=", "")));
        admin(arguments.toArray(String[]::new));
        Files.writeString(
                node.config(),
                Files.readString(node.config())
                        .replace("replaceAfter: 15m", "replaceAfter: " + replaceAfter)
                        .replace(
                                node.guests().toString(), root.resolve("guests").toString()));
        node.startAgent();
    }

    private LabNode node(int number) {
        return nodes.get(number - 1);
    }

    private void awaitMembers(int... numbers) {
        List<Integer> ids = IntStream.of(numbers)
                .mapToObj(number -> ConfigFile.read(node(number).config())
                        .zookeeper()
                        .embedded()
                        .orElseThrow()
                        .id())
                .toList();
        Path known = root.resolve(node(asked).name() + "/zookeeper.members");
        await("servers on nodes " + Arrays.toString(numbers) + " of " + root)
                .atMost(Lab.LIMIT)
                .untilAsserted(() -> assertThat(
                                ServerList.parse(Files.readString(known)).servers())
                        .containsOnlyKeys(ids));
    }

    private void awaitStatus(String pattern) {
        await(root.toString())
                .atMost(Lab.LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(run("status").all()).containsPattern("(?s)" + pattern));
    }

    private Command.Result run(String... arguments) {
        Path credentials = root.resolve(node(asked).name() + "/tls/admin.pem");
        return Command.run(
                root,
                Map.of("DROVER_AGENTS", node(asked).address(), "DROVER_CREDENTIALS", credentials.toString()),
                List.of(arguments));
    }

    private String admin(String... arguments) {
        Command.Result result = run(arguments);
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }
}
