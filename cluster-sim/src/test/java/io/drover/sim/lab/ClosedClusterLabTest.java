package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ConfigFile;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.model.VmId;
import io.drover.proto.v1.VmSpec;
import io.drover.tls.AccessRole;
import io.drover.tls.CertificateLedger;
import io.drover.tls.CertifiedKey;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.zookeeper.ServerList;
import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three hosts become a closed cluster by the commands that people type, and move a real guest. */
@WithClusters
class ClosedClusterLabTest {
    private static final int REFUSED = 3;
    private static final int UNREACHABLE = 6;

    private final List<LabNode> nodes = new ArrayList<>();

    private Clusters clusters;
    private Path root;

    @BeforeEach
    void prepare(Clusters clusters) {
        this.clusters = clusters;
        root = clusters.folder();
    }

    @Test
    void hostsJoinByTokenAndOnlyValidCredentialsGetIn() throws IOException, InterruptedException, KeeperException {
        synchronized (Clusters.STARTING) {
            setUp("cluster", "create", "prod", "--node", "node1");
            // A lease cannot be shortened before the first voter is on record.
            await().atMost(Lab.LIMIT)
                    .untilAsserted(() -> admin("config", "set", "lease.duration=10s", "failover.suspectAfter=10s"));
            setUp("node", "join", admin("node", "token", "node2"));
            setUp("node", "join", admin("node", "token", "node3"));
        }
        GuestFiles guests = new GuestFiles(root);
        VmSpec vm = guests.make(Lab.guest("vm1", 32), 1 << 20);
        admin(
                "vm",
                "add",
                "vm1",
                "--memory",
                "32MiB",
                "--node",
                "node1",
                "--boot-image",
                vm.getBootImage(),
                "--disk",
                guests.disk("vm1") + ":raw");
        awaitStatus(nodes.get(0), "(?s)Healthy.*3 of 3 answer.*vm1 +Running");
        assertThat(admin("status")).doesNotContain("unauthenticated:");
        assertThat(Command.run(
                                root.resolve("stranger"),
                                Map.of(),
                                List.of("status", "--agents", nodes.get(0).address()))
                        .code())
                .isEqualTo(UNREACHABLE);

        assertZooKeeperAdmitsOnlyAgents();

        renewAndRevokeTheFirstNodeWhileItsGuestMoves();
        admin(
                "certs",
                "issue",
                "night-shift",
                "--role",
                "operator",
                "--out",
                root.resolve("operator.pem").toString());
        Command.Result drain = operator("node", "drain", "node1", "--wait");
        assertThat(drain.code()).as(drain.all()).isZero();
        assertThat(admin("node", "show", "node1", "-o", "json")).contains("night-shift");
        assertThat(operator("vm", "remove", "vm1").code()).isEqualTo(REFUSED);

        await("the certificate on another node")
                .atMost(Lab.LIMIT)
                .untilAsserted(() -> admin(
                        "certs",
                        "revoke",
                        "night-shift",
                        "--agents",
                        nodes.get(1).address()));
        await("the revocation on another node")
                .atMost(Duration.ofMinutes(1))
                .until(() -> operator("status").code() == REFUSED);

        assertThat(nodes)
                .allSatisfy(node -> assertThat(node.watchdogLog())
                        .containsOnlyOnce("watches the guests")
                        .doesNotContain("OutOfMemoryError"));

        // The ensemble has grown, so the cluster outlives its founder.
        await().atMost(Lab.LIMIT)
                .untilAsserted(
                        () -> assertThat(ServerList.parse(Files.readString(root.resolve("node3/zookeeper.members")))
                                        .servers())
                                .hasSize(3));
        for (LabNode node : nodes) {
            RecordRights.assertThatItWritesOnlyItsOwn(
                    ConfigFile.read(node.config()), new VmId("vm1"), node == nodes.get(0) ? "node2" : "node1");
        }
        nodes.get(0).crash();
        awaitStatus(nodes.get(1), "(?s)coordinator +node[23].*vm1 +Running");

        // Its configuration lists only itself, yet without its data it must not form a second ensemble.
        Files.move(root.resolve("node1/zookeeper"), root.resolve("lost"));
        nodes.get(0).startAgent();
        awaitStatus(nodes.get(0), "(?s)node1 +Paused.*vm1 +Running");
        assertThat(run("node", "replace", "node2").err()).contains("the node is not down");
        admin("node", "leave", "--for-good", "--config", nodes.get(0).config().toString());
        assertThat(nodes.get(0).zookeeper()).isEmpty();
        await().atMost(Lab.LIMIT)
                .until(() -> run("status", "--agents", nodes.get(1).address()).code() == REFUSED);
        assertThat(guests.truth("vm1", nodes).said().boots()).isEqualTo(1);
    }

    private void assertZooKeeperAdmitsOnlyAgents() throws IOException {
        TlsFolder folder = new TlsFolder(root.resolve("node1/tls"));
        SSLContext agent = TlsKeys.ofNode(folder, InstantSource.system()).context(AccessRole.AGENT);
        SSLContext administrator =
                TlsKeys.ofClient(folder.administrator(), InstantSource.system()).context(AccessRole.AGENT);
        ServerAddress server = ConfigFile.read(nodes.get(0).config())
                .zookeeper()
                .embedded()
                .orElseThrow()
                .servers()
                .get(1);

        assertThat(answer(agent.getSocketFactory(), server.clientPort())).contains("Mode: ");
        assertThat(answer(SocketFactory.getDefault(), server.clientPort())).doesNotContain("Mode: ");
        assertThat(answer(administrator.getSocketFactory(), server.clientPort()))
                .startsWith("refused");
        assertThat(answer(administrator.getSocketFactory(), server.electionPort()))
                .startsWith("refused");
    }

    static String answer(SocketFactory sockets, int port) throws IOException {
        try (Socket socket = sockets.createSocket("127.0.0.1", port)) {
            socket.getOutputStream().write("srvr\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (SSLException | SocketException e) {
            return "refused: " + e;
        }
    }

    private void renewAndRevokeTheFirstNodeWhileItsGuestMoves() throws IOException {
        Path identity = new TlsFolder(root.resolve("node1/tls")).identity();
        String serial = CertificateLedger.serialOf(CertifiedKey.read(identity).certificate());
        assertThat(run("certs", "revoke", serial).err()).contains("would lose its lease");
        CompletableFuture<Void> renewal = CompletableFuture.runAsync(
                () -> {
                    admin("certs", "renew");
                    admin("certs", "revoke", serial);
                },
                Thread::startVirtualThread);
        do {
            admin("vm", "migrate", "vm1", "--to", "node2", "--wait");
            admin("vm", "migrate", "vm1", "--to", "node1", "--wait");
        } while (!renewal.isDone());
        renewal.join();
    }

    private void setUp(String... command) {
        int[] ports = TestPorts.of(5);
        LabNode node = clusters.node(LabSite.LOOPBACK, nodes.size() + 1, ports[0], ports[1]);
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--address", "127.0.0.1", "--hypervisor", "qemu", "--no-start"));
        arguments.addAll(List.of(
                "--config",
                node.config().toString(),
                "--data",
                root.resolve(node.name()).toString()));
        arguments.add(IntStream.of(ports).mapToObj(Integer::toString).collect(Collectors.joining(",", "--ports=", "")));
        admin(arguments.toArray(String[]::new));
        assertThat(run(arguments.toArray(String[]::new)).err()).contains("this host is already set up");
        admin("config", "check", node.config().toString());
        nodes.add(node);
        node.startAgent();
        awaitStatus(nodes.get(0), "(?s)Healthy.*" + node.name() + " +Up");
    }

    private void awaitStatus(LabNode asked, String pattern) {
        await().atMost(Lab.LIMIT)
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() -> assertThat(
                                run("status", "--agents", asked.address()).all())
                        .containsPattern(pattern));
    }

    private Command.Result run(String... arguments) {
        return Command.run(root, Map.of(), List.of(arguments));
    }

    private String admin(String... arguments) {
        Command.Result result = run(arguments);
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    /** Calls the last node, which forwards to the coordinator. */
    private Command.Result operator(String... arguments) {
        return Command.run(
                root,
                Map.of(
                        "DROVER_AGENTS",
                        nodes.get(2).address(),
                        "DROVER_CREDENTIALS",
                        root.resolve("operator.pem").toString()),
                List.of(arguments));
    }
}
