package io.drover.sim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.drover.zookeeper.ensemble.TestEnsemble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Moves a cluster's records to an ensemble that no agent runs, as the manual says, while a guest runs. */
@WithClusters
class ExternalEnsembleLabTest {
    private static final int SERVERS = 3;

    @Test
    void recordsMoveWithoutRestartingAGuest(@TempDir Path folder, Clusters clusters) throws Exception {
        Lab lab = clusters.lab(256, 256, 256);
        lab.awaitVoters();
        lab.setLease(Lab.LONG_LEASE);
        lab.addGuest("vm1", "node1", 32, 1);
        long epoch = lab.awaitAllUp().getEpoch();
        lab.succeeds("disarm", "--reason", "moving ZooKeeper");

        lab.nodes().forEach(LabNode::stopAgent);
        for (int id = 1; id <= SERVERS; id++) {
            copy(lab.root().resolve("node3/zookeeper/version-2"), folder.resolve("server" + id + "/version-2"));
        }
        try (TestEnsemble external = TestEnsemble.start(folder, SERVERS)) {
            deleteOffers(external.connect());
            for (LabNode node : lab.nodes()) {
                Files.writeString(
                        node.config(),
                        Files.readString(node.config())
                                .replaceFirst("embedded:\\R( {4}.*\\R)+", "connect: " + external.connect() + "\n"));
                node.startAgent();
            }

            assertThat(lab.awaitAllUp().getEpoch()).isGreaterThan(epoch);
            lab.succeeds("arm");
            lab.awaitVoters();
            assertThat(lab.nodes()).allMatch(node -> node.zookeeper().isEmpty());
            lab.succeeds("node", "drain", "node1", "--wait");
            Guests.assertCounting(lab, List.of("vm1"));
            Guests.assertUnharmed(lab, List.of("vm1"));
        }
    }

    private static void deleteOffers(String connect) throws Exception {
        ZooKeeper client = new ZooKeeper(connect, 20_000, event -> {});
        try {
            ZKUtil.deleteRecursive(client, "/drover/lab/ensemble");
        } finally {
            client.close();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> files = Files.list(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(file.getFileName()));
            }
        }
    }
}
