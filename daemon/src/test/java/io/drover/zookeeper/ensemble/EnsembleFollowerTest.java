package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ZooKeeperConfig;
import io.drover.coordination.Change;
import io.drover.coordination.RecordKey;
import io.drover.coordination.Transaction;
import io.drover.model.NodeId;
import io.drover.model.node.NodeRecord;
import io.drover.proto.v1.ServerOffer;
import io.drover.proto.v1.ZooKeeperServer;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@Tag("extended")
class EnsembleFollowerTest {
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void nodeWithoutAServerOutlivesAllServersOfItsConfiguration(@TempDir Path root) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(root, 1)) {
            ZooKeeperConfig config = new ZooKeeperConfig(ensemble.connect(), Duration.ofSeconds(10), Optional.empty());
            Path folder = root.resolve("zookeeper");
            try (ZooKeeperCoordination client = connection(config)) {
                EnsembleFollower follower = new EnsembleFollower(config, folder, client.ensemble());
                client.start();
                await("an external ensemble")
                        .atMost(LIMIT)
                        .ignoreExceptions()
                        .until(() -> follower.refresh().isEmpty());
                NodeRecord node = NodeRecord.unseen(new NodeId("a"), true);
                client.records()
                        .commit(Transaction.ofAgent(new Change.Create<>(RecordKey.of(node.id()), node)))
                        .toCompletableFuture()
                        .join();
                client.ensemble()
                        .put(ServerOffer.newBuilder()
                                .setServer(ZooKeeperServer.newBuilder().setId(1))
                                .build());
                ensemble.servers().put(7, TestEnsemble.freeAddresses(1).get(1));
                ensemble.restart(7);
                awaitMembers(follower, 1, 7);

                EnsembleServer.leavesAtItsEnd(root.resolve("server1"));
                ensemble.stop(1);

                awaitMembers(follower, 7);
            }
            try (ZooKeeperCoordination restarted = connection(config)) {
                EnsembleFollower follower = new EnsembleFollower(config, folder, restarted.ensemble());
                assertThat(follower.recall()).isPresent();
                restarted.start();
                awaitMembers(follower, 7);
            }
            assertThat(new KnownServers(folder, "other:2181").read())
                    .as("after a change of the configuration")
                    .isEmpty();
        }
    }

    private static ZooKeeperCoordination connection(ZooKeeperConfig config) {
        return new ZooKeeperCoordination(
                config.connect(), "test", new NodeId("a"), config.sessionTimeout(), InstantSource.system());
    }

    private static void awaitMembers(EnsembleFollower follower, Integer... ids) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() ->
                        assertThat(follower.refresh().orElseThrow().servers()).containsOnlyKeys(ids));
    }
}
