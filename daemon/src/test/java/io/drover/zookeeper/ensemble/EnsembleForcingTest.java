package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.config.ZooKeeperConfig.EmbeddedServer;
import io.drover.zookeeper.ServerList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@Tag("extended")
class EnsembleForcingTest {
    @TempDir
    private Path folder;

    @Test
    void twoOfFiveGoOnAndTheOthersFollowInsteadOfRevivingTheOldEnsemble() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(folder, 5)) {
            EnsembleForcing forcing = forcing(ensemble, 1);
            assertThat(forcing.plan()).isEmpty();
            ensemble.stop(1);
            create(ensemble, 2, "/missed-by-1");
            ensemble.stop(2);
            create(ensemble, 3, "/lost");
            List.of(3, 4, 5).forEach(ensemble::stop);
            List.of(1, 2).forEach(ensemble::restart);

            force(ensemble, 1, Set.of(1, 2));
            create(ensemble, 1, "/forced");
            List.of(3, 4, 5).forEach(ensemble::restart);

            awaitOneEnsemble(ensemble, "missed-by-1", "forced");
        }
    }

    @Test
    void aMajorityThatWasRevivedOutOfReachGivesWay() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(folder, 3)) {
            List.of(2, 3).forEach(ensemble::stop);
            force(ensemble, 1, Set.of(1));
            create(ensemble, 1, "/forced");
            ensemble.stop(1);
            List.of(2, 3).forEach(ensemble::restart);
            create(ensemble, 2, "/lost");

            ensemble.restart(1);

            awaitOneEnsemble(ensemble, "forced");
        }
    }

    private EnsembleForcing forcing(TestEnsemble ensemble, int id) {
        return new EnsembleForcing(
                new EmbeddedServer(id, ensemble.servers()), folder.resolve("server" + id), Optional.empty());
    }

    private void force(TestEnsemble ensemble, int id, Set<Integer> kept) throws IOException {
        EnsembleForcing forcing = forcing(ensemble, id);
        EnsembleForcing.Shrinking plan = retrying()
                .until(
                        () -> forcing.plan().orElseThrow(),
                        found -> found.after().servers().keySet().equals(kept));
        ensemble.stop(id);
        forcing.carryOut(plan);
        ensemble.restart(id);
    }

    private static void create(TestEnsemble ensemble, int id, String path) {
        retrying()
                .untilAsserted(() -> with(ensemble, id, client -> {
                    if (client.exists(path, false) == null) {
                        client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
                    }
                }));
    }

    private static void awaitOneEnsemble(TestEnsemble ensemble, String... records) {
        for (int id : ensemble.servers().keySet()) {
            retrying()
                    .untilAsserted(() -> with(ensemble, id, client -> {
                        assertThat(ServerList.read(client).servers()).isEqualTo(ensemble.servers());
                        assertThat(client.getChildren("/", false))
                                .filteredOn(name -> !name.equals("zookeeper"))
                                .containsExactlyInAnyOrder(records);
                    }));
        }
    }

    private static ConditionFactory retrying() {
        return await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions();
    }

    private static void with(TestEnsemble ensemble, int id, ThrowingConsumer<ZooKeeper> use) throws Throwable {
        ZooKeeper client =
                new ZooKeeper(ServerProperties.client(ensemble.servers().get(id)), 5_000, event -> {});
        try {
            use.accept(client);
        } finally {
            client.close();
        }
    }
}
