package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ConfigFile;
import io.drover.zookeeper.ServerList;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What {@link ZooKeeperIT} has too few hosts or too little time for: five servers, a reserve, and the hourly backup. */
@WithClusters
@Tag("campaign")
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
