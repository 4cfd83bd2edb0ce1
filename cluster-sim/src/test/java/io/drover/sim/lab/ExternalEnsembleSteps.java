package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.zookeeper.ensemble.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.ZooKeeperServerMain;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Moves the records to a ZooKeeper that no agent runs, as docs/reference/failures.md says. */
interface ExternalEnsembleSteps extends OnJoinedHosts {
    @Test
    @Tag("long")
    @Order(Journey.LAST + 3)
    default void recordsMoveToAnExternalServerWhileAGuestRuns(Clusters clusters) throws Exception {
        HypervCluster cluster = cluster();
        long epoch = hosts().json("status").path("epoch").asLong();
        long restarts = restarts(DB);
        int port = TestPorts.of(1)[0];
        cluster.run("failover suspend --reason moving");

        for (String node : hosts().nodes()) {
            hosts().stopAgent(node);
        }
        EmbeddedZooKeeper last = hosts().server(hosts().nodes().getLast());
        Process external = startServer(clusters.folder(), port, last);
        clusters.closeLater(() -> external.destroyForcibly().waitFor());
        cluster.until(() -> deleteOffers(last.connect(port)));
        for (String node : hosts().nodes()) {
            Path config = cluster.configOf(node);
            Files.writeString(
                    config,
                    Files.readString(config)
                            .replaceFirst("embedded:\\R( {4}.*\\R)+", "connect: 127.0.0.1:" + port + "\n"));
            hosts().start(node);
        }

        assertThat(hosts().awaitVoters().path("epoch").asLong()).isGreaterThan(epoch);
        cluster.run("failover resume");
        cluster.run("vm start " + SPARE + " --wait");
        awaitWorking(SPARE);
        awaitWorking(DB);
        assertThat(restarts(DB)).isEqualTo(restarts);
        assertThat(hosts().nodes())
                .allMatch(node -> hosts().server(node).process().stream().allMatch(LabNode::hasExited));
    }

    /** Starts ZooKeeper's own server, with a copy of another's data and keys. */
    private static Process startServer(Path folder, int port, EmbeddedZooKeeper source) throws IOException {
        Path data = Files.createDirectory(folder.resolve("version-2"));
        try (Stream<Path> files = Files.list(source.folder().resolve("version-2"))) {
            for (Path file : files.toList()) {
                Files.copy(file, data.resolve(file.getFileName()));
            }
        }
        Path config = Files.writeString(folder.resolve("zoo.cfg"), """
                dataDir=%s
                secureClientPortAddress=127.0.0.1
                secureClientPort=%d
                serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory
                ssl.keyStore.location=%s
                ssl.trustStore.location=%s
                ssl.hostnameVerification=false
                admin.enableServer=false
                """.formatted(
                        folder, port, source.keys().identity(), source.keys().trusted()));
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JavaProcess.FLAGS);
        command.addAll(List.of("-cp", System.getProperty("java.class.path")));
        command.addAll(List.of(ZooKeeperServerMain.class.getName(), config.toString()));
        return JavaProcess.start(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("external.log").toFile()));
    }

    private static void deleteOffers(ZooKeeper client) throws InterruptedException {
        String path = "/drover/" + JoinedHosts.NAME + "/ensemble";
        try {
            if (client.exists(path, false) != null) {
                ZKUtil.deleteRecursive(client, path);
            }
        } catch (KeeperException e) {
            throw new AssertionError("the external server does not answer", e);
        } finally {
            client.close();
        }
    }
}
