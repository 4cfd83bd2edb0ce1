package io.drover.sim.lab;

import static org.awaitility.Awaitility.await;

import io.drover.config.AgentConfig;
import io.drover.config.ZooKeeperConfig.ServerAddress;
import io.drover.coordination.RecordStore;
import io.drover.model.NodeId;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import io.drover.zookeeper.ClientSettings;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeper;

/** Direct access to the ZooKeeper ensemble of a {@link Lab}. */
final class LabZooKeeper {
    private final List<LabNode> nodes;

    LabZooKeeper(List<LabNode> nodes) {
        this.nodes = nodes;
    }

    /** Asks the records, and changes them behind everybody's back. */
    <T> T withRecords(Function<RecordStore, T> question) {
        String connect =
                nodes.stream().map(node -> "127.0.0.1:" + node.zookeeperPort()).collect(Collectors.joining(","));
        try (ZooKeeperCoordination coordination = new ZooKeeperCoordination(
                connect, "lab", new NodeId("lab"), Duration.ofSeconds(5), InstantSource.system())) {
            coordination.start();
            return question.apply(coordination.records());
        }
    }

    /** The node whose ZooKeeper server leads the ensemble. */
    LabNode leader() {
        return await("a ZooKeeper leader")
                .atMost(Lab.LIMIT)
                .until(
                        () -> nodes.stream()
                                .filter(node -> srvr(node.zookeeperPort()).contains("Mode: leader"))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String srvr(int port) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(2000);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            return "";
        }
    }

    /** Begins to connect to a secured node's own server, with that node's keys. The caller closes the client. */
    static ZooKeeper clientOf(AgentConfig config) throws IOException {
        TlsFolder folder = new TlsFolder(config.dataDirectory().resolve("tls"));
        NodeTls tls = new NodeTls(folder, TlsKeys.ofNode(folder, InstantSource.system()), TlsMode.REQUIRE);
        ServerAddress server = config.zookeeper().embedded().orElseThrow().address();
        return new ZooKeeper(
                server.host() + ":" + server.clientPort(), 20_000, event -> {}, new ClientSettings(Optional.of(tls)));
    }
}
