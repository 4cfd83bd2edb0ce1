package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Measures how soon a host is back after an outage of its network, in which it knew the others only by name. */
@WithClusters
@Tag("campaign")
@Isolated("it measures time")
class OwnNameLabTest {
    private static final Set<String> ALL = Set.of("node1", "node2", "node3");

    /** By then a ZooKeeper server left to itself asks the others every 13 s, and is away for at least 8 s more. */
    private static final Duration OUTAGE = Duration.ofSeconds(20);

    private static final Duration BACK = Duration.ofSeconds(7);

    private static LabCluster cluster;

    @BeforeAll
    static void start(Clusters clusters) {
        cluster = clusters.configureInNamespaces(512, 512, 512);
        ALL.forEach(cluster::powerOn);
        cluster.awaitAllWell(ALL);
    }

    @Test
    void allIsWellSoonAfterTheNetworkIsBack() {
        cluster.plug("node3", false);
        Waits.pass(OUTAGE);
        cluster.plug("node3", true);

        long back = System.nanoTime();
        cluster.awaitAllWell(ALL);
        Waits.until("the ZooKeeper server of node3 serves", LabCluster.LIMIT, () -> serves(cluster.node("node3")));
        assertThat(Duration.ofNanos(System.nanoTime() - back)).isLessThan(BACK);
    }

    private static boolean serves(LabNode node) {
        try (Socket socket = new Socket(node.site().address(), node.zookeeperPort())) {
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).contains("Mode: ");
        } catch (IOException e) {
            return false;
        }
    }
}
