package io.drover.zookeeper.ensemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.drover.model.NodeId;
import io.drover.zookeeper.ZooKeeperCoordination;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("integration")
@Tag("extended")
class ServerReplacementTest {
    @Test
    void newServerReplacesTheDeadOneThatItsListLeavesOut(@TempDir Path folder) throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(folder, 3);
                ZooKeeperCoordination client = new ZooKeeperCoordination(
                        ensemble.connect(), "test", new NodeId("a"), Duration.ofSeconds(10), InstantSource.system())) {
            client.start();
            ensemble.stop(3);
            ensemble.servers().remove(3);
            ensemble.servers().put(77, TestEnsemble.freeAddresses(1).get(1));
            ensemble.restart(77);
            ThrowingRunnable isReplaced =
                    () -> assertThat(client.ensemble().members().servers()).isEqualTo(ensemble.servers());
            await().atMost(Duration.ofMinutes(1)).ignoreExceptions().untilAsserted(isReplaced);

            ensemble.stop(2);

            await("a majority with the new server")
                    .atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .untilAsserted(isReplaced);
        }
    }
}
