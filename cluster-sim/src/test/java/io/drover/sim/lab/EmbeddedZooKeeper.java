package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.config.ConfigFile;
import io.drover.tls.AccessRole;
import io.drover.tls.NodeTls;
import io.drover.tls.TlsFolder;
import io.drover.tls.TlsKeys;
import io.drover.tls.TlsMode;
import io.drover.zookeeper.ClientSettings;
import io.drover.zookeeper.ServerList;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import javax.net.ssl.SSLContext;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.persistence.Util;

/** The ZooKeeper server of one of the {@link JoinedHosts}. */
record EmbeddedZooKeeper(HypervCluster cluster, String node) {
    private static final int ANSWER_MILLIS = 10_000;

    Path folder() {
        return cluster.dataFolder(node).resolve("zookeeper");
    }

    Optional<ProcessHandle> process() {
        return cluster.service(node, "zookeeper");
    }

    /** Returns the IDs of the members, as the node's agent last saw them. */
    Set<Integer> knownMembers() throws IOException {
        Path file = folder().resolveSibling("zookeeper.members");
        return Files.exists(file)
                ? ServerList.parse(Files.readString(file)).servers().keySet()
                : Set.of();
    }

    /** Returns the node's keys as they are now. They do not learn of later revocations. */
    SSLContext currentKeys() throws IOException {
        return tlsOf(node).keys().context(AccessRole.AGENT);
    }

    /** Returns its answer to {@code srvr}, or why there is none. */
    String answer(SSLContext keys) {
        try (Socket socket = keys.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port())) {
            socket.setSoTimeout(ANSWER_MILLIS);
            socket.getOutputStream().write("srvr\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** Returns the data of all the cluster's entries in this server's copy, by path. */
    Map<String, String> entries() throws IOException, InterruptedException {
        ZooKeeper client = connect(port());
        try {
            Map<String, String> entries = new TreeMap<>();
            for (String path : ZKUtil.listSubTreeBFS(client, "/drover/" + JoinedHosts.NAME)) {
                byte[] data = client.getData(path, false, null);
                entries.put(path, data == null ? "" : new String(data, StandardCharsets.ISO_8859_1));
            }
            return entries;
        } catch (KeeperException e) {
            throw new AssertionError("the server of " + node + " does not answer", e);
        } finally {
            client.close();
        }
    }

    /** Begins to connect to a port of loopback with this node's keys. The caller closes the client. */
    ZooKeeper connect(int port) throws IOException {
        return new ZooKeeper("127.0.0.1:" + port, 20_000, _ -> {}, new ClientSettings(Optional.of(tlsOf(node))));
    }

    /** Overwrites the transactions in its newest log, as a failing disk would. */
    void damageLog() throws IOException {
        File[] logs = folder().resolve("version-2").toFile().listFiles((_, name) -> Util.isLogFileName(name));
        assertThat(logs).isNotEmpty();
        byte[] garbage = new byte[1 << 20];
        new Random(1).nextBytes(garbage);
        try (RandomAccessFile log =
                new RandomAccessFile(Util.sortDataDir(logs, "log", false).getFirst(), "rw")) {
            // The header stays, so that the file still looks like a log.
            log.seek(16);
            log.write(garbage);
        }
    }

    TlsFolder keys() {
        return new TlsFolder(cluster.dataFolder(node).resolve("tls"));
    }

    private NodeTls tlsOf(String owner) throws IOException {
        TlsFolder folder = new EmbeddedZooKeeper(cluster, owner).keys();
        return new NodeTls(folder, TlsKeys.ofNode(folder, InstantSource.system()), TlsMode.REQUIRE);
    }

    private int port() {
        return ConfigFile.read(cluster.configOf(node))
                .zookeeper()
                .embedded()
                .orElseThrow()
                .address()
                .clientPort();
    }
}
